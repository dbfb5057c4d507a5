import type { Measure, Rect } from '../../../graphics/scene/drawing/display.ts';
import { right } from '../../../graphics/scene/drawing/geometry.ts';
import type { Pen } from '../../../graphics/scene/drawing/pen.ts';
import type { SimpleLook } from '../../../graphics/scene/landing/simple-moment.ts';
import { type DirectedRoute, drawFlight } from '../../../graphics/scene/landing/travellers.ts';
import { sized } from '../../../graphics/scene/theme/fonts.ts';
import { Tracer } from '../../../graphics/scene/travel/route.ts';
import {
  copiesOf,
  copyRect,
  drawCopies,
  hexagonRect,
} from '../../../graphics/scene/world/copies.ts';
import { drawInstance } from '../../../graphics/scene/world/instance.ts';
import type { QuestionViewport } from '../../../graphics/scene/world/question-room.ts';
import { instanceName } from '../../../graphics/scene/world/strung-group.ts';
import type { FlightView, InstanceView } from '../../../sim/aurora/view/view.ts';
import { isOff, writerOf } from '../../../status/components/machines.ts';
import { plural } from '../../../text/format.ts';
import { describeMachines } from '../describe-machines.ts';
import { layered } from '../layered.ts';
import { powerHitTargets } from '../machine-spots.ts';
import type { DrawMoment, Moment } from '../question.ts';
import { capsuleAt, type LogGround, logGround, pxPerUs, routeToStorage } from './ground.ts';
import { behindUs, msText, type Pursuit, pursuitOf, seenBehindUs } from './pursuit.ts';

/** Trails show where things were at this pace. */
const TRAIL_US = 500;
/** In a smaller hexagon there is no room for words. */
const WORDY_R = 90;

interface Stand {
  readonly ground: LogGround;
  readonly pursuit: Pursuit | null;
  readonly writer: InstanceView | undefined;
  readonly widthPx: number;
}

/** How the log lies at one moment: it passes beneath those who stand on it. */
interface Shown {
  readonly nowUs: number;
  readonly usPx: number;
  readonly readerX: number;
}

function shownAt({ ground, pursuit }: Stand, nowUs: number): Shown {
  const behind = pursuit ? seenBehindUs(pursuit, nowUs) : 0;
  const usPx = pxPerUs(ground, behind);
  return { nowUs, usPx, readerX: ground.endX - Math.max(ground.minGapPx, behind * usPx) };
}

const lookOf = (instance: InstanceView, writes: boolean) => ({
  name: instanceName(instance, writes),
  writes,
  dead: isOff(instance),
  opens: instance.state === 'recovering',
});

function placesOf(stand: Stand, moment: Moment): Readonly<Record<string, Rect>> {
  const { ground, pursuit, writer } = stand;
  const { readerX } = shownAt(stand, moment.view.timeUs);
  return {
    group: hexagonRect(ground.hexagon),
    ...Object.fromEntries(
      copiesOf(moment).map(({ host, slot }) => [host, copyRect(ground.hexagon, slot)]),
    ),
    ...(pursuit ? { [pursuit.reader.id]: capsuleAt(ground, readerX, 'reads') } : {}),
    ...(writer ? { [writer.id]: capsuleAt(ground, ground.endX, 'writes') } : {}),
  };
}

/** The line from an instance to the copies, and what it does with them. */
function drawStorageLink(pen: Pen, ground: LogGround, x: number, does: 'writes' | 'reads'): void {
  const { ink } = pen;
  const { capsuleY, rulerY, lettersPx } = ground;
  const isWriter = does === 'writes';
  const stroke = isWriter ? { stroke: ink.text, width: 2 } : { stroke: ink.lineStrong, width: 1.5 };
  pen.poly(does, 'edge', routeToStorage(ground, x).samples, stroke);
  const beside = lettersPx * (isWriter ? 0.7 : -0.7);
  pen.text(`${does}.word`, does, x + beside, (capsuleY + rulerY) / 2 + lettersPx * 0.35, {
    face: sized('ui', lettersPx, 600),
    fill: ink.muted,
    align: isWriter ? 'left' : 'right',
  });
}

/** What never moves: whoever writes, and the copies that all share. */
function drawActors(pen: Pen, { ground, writer }: Stand, moment: Moment): void {
  if (writer) {
    if (!isOff(writer)) drawStorageLink(pen, ground, ground.endX, 'writes');
    const box = capsuleAt(ground, ground.endX, 'writes');
    pen.for(writer.id, 1, () => drawInstance(pen, box, lookOf(writer, true)));
  }
  const { healthy } = moment.group;
  const big = String(healthy);
  const middle =
    ground.hexagon.r < WORDY_R ? { big } : { big, small: plural(healthy, 'copy', 'copies') };
  drawCopies(pen, ground.hexagon, copiesOf(moment), middle);
  const { x, y, r } = ground.hexagon;
  const how = { face: sized('ui', 13, 600), fill: pen.ink.muted };
  pen.text('storage', 'shared storage', x + r * 0.87 + 10, y + 5, how);
  pen.text('log', 'redo log', ground.endX + 14, ground.rulerY + 20, how);
}

/** The log: what the reader does not show yet stands out. */
function drawLog(pen: Pen, stand: Stand, { nowUs, usPx }: Shown): void {
  const { ink } = pen;
  const { ground, pursuit, widthPx } = stand;
  const { endX, rulerY: y, bar } = ground;
  pen.lines('log', 'ruler', [0, y, endX, y], { stroke: ink.text, width: 2 });
  pen.lines('ahead', 'ruler', [endX, y, widthPx, y], { stroke: ink.lineStrong, width: 1 }, 0.6);
  const known: number[] = [];
  const { w, h } = bar;
  for (const { lsn, atUs } of pursuit?.changes ?? []) {
    const x = endX - (nowUs - atUs) * usPx;
    if (x < -w) break;
    if (lsn > (pursuit?.reader.readPoint ?? 0)) {
      const box = { x: x - w / 2, y: y - h, w, h };
      pen.rect(`change-${lsn}`, 'pip', box, 2.5, {
        fill: ink.redo,
        stroke: ink.redoStroke,
        width: 1.5,
      });
    } else known.push(x, y, x, y - h * 0.45);
  }
  pen.lines('known', 'ruler', known, { stroke: ink.muted, width: 1.5 });
}

/** How far it is from one to the other. */
function drawDistance(pen: Pen, ground: LogGround, pursuit: Pursuit, shown: Shown): void {
  const { ink } = pen;
  const { endX, capsuleY, rulerY, figuresPx: size } = ground;
  const { nowUs, readerX } = shown;
  const y = (capsuleY + rulerY) / 2;
  const middle = (readerX + endX) / 2;
  const took = pen.text('behind', msText(behindUs(pursuit, nowUs)), middle, y + size * 0.35, {
    face: sized('ui', size, 700),
    fill: ink.redoText,
    align: 'center',
  });
  pen.text('behind.name', 'replica lag', middle, y - size * 0.6, {
    face: sized('ui', 13, 600),
    fill: ink.redoText,
    align: 'center',
  });
  const gap = size * 0.28;
  const stroke = { stroke: ink.redoStroke, width: 1.75 };
  for (const side of [-1, 1]) {
    const from = middle + side * (took / 2 + gap);
    const to = (side < 0 ? readerX : endX) - side * gap;
    if ((to - from) * side < 12) continue;
    const back = to - side * 8;
    pen.lines(
      `arrow-${side}`,
      'edge',
      [from, y, to, y, back, y - 6, to, y, back, y + 6, to, y],
      stroke,
    );
  }
}

const DOWN: readonly FlightView['kind'][] = ['redo', 'page-request'];
const UP: readonly FlightView['kind'][] = ['ack', 'page'];

/** By which way a message goes; null for those that are not shown. */
function flightRouteOf(
  { kind, from, to }: FlightView,
  stand: Stand,
  readerX: number,
): DirectedRoute | null {
  const { ground, writer, pursuit } = stand;
  const { endX, capsuleY: y } = ground;
  if (kind === 'stream') {
    const x = right(capsuleAt(ground, readerX, 'reads'));
    return {
      route: new Tracer()
        .to(capsuleAt(ground, endX, 'writes').x, y)
        .to(x, y)
        .route(),
      back: false,
    };
  }
  const who = DOWN.includes(kind) ? from : UP.includes(kind) ? to : null;
  const x = who === writer?.id ? endX : who === pursuit?.reader.id ? readerX : null;
  return x === null ? null : { route: routeToStorage(ground, x), back: UP.includes(kind) };
}

/** The one that reads, where it stands now. */
function drawReader(pen: Pen, stand: Stand, shown: Shown, pursuit: Pursuit): void {
  const { reader } = pursuit;
  const { ground, writer } = stand;
  const box = capsuleAt(ground, shown.readerX, 'reads');
  if (!isOff(reader)) {
    drawStorageLink(pen, ground, shown.readerX, 'reads');
    if (writer && !isOff(writer)) {
      const { x } = capsuleAt(ground, ground.endX, 'writes');
      const wire = [right(box), ground.capsuleY, x, ground.capsuleY];
      pen.lines('tells', 'edge', wire, { stroke: pen.ink.lineStrong, width: 1.25 });
      drawDistance(pen, ground, pursuit, shown);
    }
  }
  pen.for(reader.id, 1, () => drawInstance(pen, box, lookOf(reader, false)));
}

function drawFront(pen: Pen, stand: Stand, { view }: Moment, look: SimpleLook): void {
  const shown = shownAt(stand, look.shownUs);
  drawLog(pen, stand, shown);
  if (stand.pursuit) drawReader(pen, stand, shown, stand.pursuit);
  // Where time runs fast, a trail would be as long as the way.
  const slow = { ...look, rateUs: Math.min(look.rateUs, TRAIL_US) };
  for (const flight of view.flights) {
    const route = flightRouteOf(flight, stand, shown.readerX);
    if (route) drawFlight(pen, flight, route, slow, 1.5);
  }
}

const described = ({ view }: Moment): string =>
  `The writer and a read replica share six storage nodes. The replica trails the writer on the redo log. ${describeMachines(view.instances)}`;

const drawBand = (pen: Pen, _: Stand, { widthPx, heightPx }: QuestionViewport): void =>
  pen.rect('band', 'band', { x: 0, y: 0, w: widthPx, h: heightPx }, 0, { fill: pen.ink.band });

/** Whoever reads stands on the writer's log, and it passes beneath them. */
export const readerPicture = (measure: Measure): DrawMoment =>
  layered<Stand>(measure, {
    layout: (moment, viewport) => ({
      ground: logGround(viewport),
      pursuit: pursuitOf(moment),
      writer: writerOf(moment.view),
      widthPx: viewport.widthPx,
    }),
    ground: drawBand,
    actors: drawActors,
    front: drawFront,
    places: placesOf,
    hitTargets: (stand, moment) => powerHitTargets(moment.view, placesOf(stand, moment)),
    describe: described,
  });
