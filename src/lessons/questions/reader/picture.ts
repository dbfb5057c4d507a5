import type { MeasureText, Rect } from '../../../graphics/scene/drawing/display.ts';
import { right } from '../../../graphics/scene/drawing/geometry.ts';
import type { Pen } from '../../../graphics/scene/drawing/pen.ts';
import type { LandingDisplayOptions } from '../../../graphics/scene/landing/simple-moment.ts';
import { type DirectedRoute, drawFlight } from '../../../graphics/scene/landing/travellers.ts';
import { createCanvasFont } from '../../../graphics/scene/theme/fonts.ts';
import { PathBuilder } from '../../../graphics/scene/travel/route.ts';
import {
  drawGroupHexagon,
  hexagonRect,
  segmentSectorRect,
  segmentSectorsOf,
} from '../../../graphics/scene/world/copies.ts';
import { drawInstance } from '../../../graphics/scene/world/instance.ts';
import type { QuestionViewport } from '../../../graphics/scene/world/question-room.ts';
import { instanceLabel } from '../../../graphics/scene/world/strung-group.ts';
import type { FlightView, InstanceView } from '../../../sim/aurora/view/view.ts';
import { currentWriter, isDownOrDestroyed } from '../../../status/components/machines.ts';
import { plural } from '../../../text/format.ts';
import { describeNodeStatuses } from '../describe-machines.ts';
import { layered } from '../layered.ts';
import { powerHitTargets } from '../machine-spots.ts';
import type { DrawMoment, Moment } from '../question.ts';
import {
  capsuleAt,
  layoutReplicaLag,
  pxPerUs,
  type ReplicaLagLayout,
  routeToStorage,
} from './ground.ts';
import { behindUs, msText, type Pursuit, pursuitOf, seenBehindUs } from './pursuit.ts';

/** Trails show where things were at this pace. */
const TRAIL_US = 500;
/** In a smaller hexagon there is no room for words. */
const WORDY_R = 90;

interface Stand {
  readonly layout: ReplicaLagLayout;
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

function shownAt({ layout, pursuit }: Stand, nowUs: number): Shown {
  const behind = pursuit ? seenBehindUs(pursuit, nowUs) : 0;
  const usPx = pxPerUs(layout, behind);
  return { nowUs, usPx, readerX: layout.endX - Math.max(layout.minGapPx, behind * usPx) };
}

const instanceAppearance = (instance: InstanceView, isWriter: boolean) => ({
  name: instanceLabel(instance, isWriter),
  isWriter,
  dead: isDownOrDestroyed(instance),
  isRecovering: instance.state === 'recovering',
});

function placesOf(stand: Stand, moment: Moment): Readonly<Record<string, Rect>> {
  const { layout, pursuit, writer } = stand;
  const { readerX } = shownAt(stand, moment.view.timeUs);
  return {
    group: hexagonRect(layout.hexagon),
    ...Object.fromEntries(
      segmentSectorsOf(moment).map(({ host, slot }) => [
        host,
        segmentSectorRect(layout.hexagon, slot),
      ]),
    ),
    ...(pursuit ? { [pursuit.reader.id]: capsuleAt(layout, readerX, 'reads') } : {}),
    ...(writer ? { [writer.id]: capsuleAt(layout, layout.endX, 'writes') } : {}),
  };
}

/** The line from an instance to the copies, and what it does with them. */
function drawStorageLink(
  pen: Pen,
  layout: ReplicaLagLayout,
  x: number,
  does: 'writes' | 'reads',
): void {
  const { colors } = pen;
  const { capsuleY, rulerY, lettersPx } = layout;
  const isWriter = does === 'writes';
  const stroke = isWriter
    ? { stroke: colors.text, width: 2 }
    : { stroke: colors.lineStrong, width: 1.5 };
  pen.poly(does, 'edge', routeToStorage(layout, x).samples, stroke);
  const beside = lettersPx * (isWriter ? 0.7 : -0.7);
  pen.text(`${does}.word`, does, x + beside, (capsuleY + rulerY) / 2 + lettersPx * 0.35, {
    face: createCanvasFont('ui', lettersPx, 600),
    fill: colors.muted,
    align: isWriter ? 'left' : 'right',
  });
}

/** What never moves: whoever writes, and the copies that all share. */
function drawActors(pen: Pen, { layout, writer }: Stand, moment: Moment): void {
  if (writer) {
    if (!isDownOrDestroyed(writer)) drawStorageLink(pen, layout, layout.endX, 'writes');
    const box = capsuleAt(layout, layout.endX, 'writes');
    pen.withOwner(writer.id, 1, () => drawInstance(pen, box, instanceAppearance(writer, true)));
  }
  const { healthy } = moment.group;
  const value = String(healthy);
  const middle =
    layout.hexagon.r < WORDY_R ? { value } : { value, caption: plural(healthy, 'copy', 'copies') };
  drawGroupHexagon(pen, layout.hexagon, segmentSectorsOf(moment), middle);
  const { x, y, r } = layout.hexagon;
  const how = { face: createCanvasFont('ui', 13, 600), fill: pen.colors.muted };
  pen.text('storage', 'shared storage', x + r * 0.87 + 10, y + 5, how);
  pen.text('log', 'redo log', layout.endX + 14, layout.rulerY + 20, how);
}

/** The log: what the reader does not show yet stands out. */
function drawLog(pen: Pen, stand: Stand, { nowUs, usPx }: Shown): void {
  const { colors } = pen;
  const { layout, pursuit, widthPx } = stand;
  const { endX, rulerY: y, bar } = layout;
  pen.lines('log', 'ruler', [0, y, endX, y], { stroke: colors.text, width: 2 });
  pen.lines('ahead', 'ruler', [endX, y, widthPx, y], { stroke: colors.lineStrong, width: 1 }, 0.6);
  const appliedTicks: number[] = [];
  const { w, h } = bar;
  for (const { lsn, atUs } of pursuit?.changes ?? []) {
    const x = endX - (nowUs - atUs) * usPx;
    if (x < -w) break;
    if (lsn > (pursuit?.reader.readPoint ?? 0)) {
      const box = { x: x - w / 2, y: y - h, w, h };
      pen.rect(`change-${lsn}`, 'pip', box, 2.5, {
        fill: colors.redo,
        stroke: colors.redoStroke,
        width: 1.5,
      });
    } else appliedTicks.push(x, y, x, y - h * 0.45);
  }
  pen.lines('known', 'ruler', appliedTicks, { stroke: colors.muted, width: 1.5 });
}

/** How far it is from one to the other. */
function drawDistance(pen: Pen, layout: ReplicaLagLayout, pursuit: Pursuit, shown: Shown): void {
  const { colors } = pen;
  const { endX, capsuleY, rulerY, figuresPx: size } = layout;
  const { nowUs, readerX } = shown;
  const y = (capsuleY + rulerY) / 2;
  const middle = (readerX + endX) / 2;
  const took = pen.text('behind', msText(behindUs(pursuit, nowUs)), middle, y + size * 0.35, {
    face: createCanvasFont('ui', size, 700),
    fill: colors.redoText,
    align: 'center',
  });
  pen.text('behind.name', 'replica lag', middle, y - size * 0.6, {
    face: createCanvasFont('ui', 13, 600),
    fill: colors.redoText,
    align: 'center',
  });
  const gap = size * 0.28;
  const stroke = { stroke: colors.redoStroke, width: 1.75 };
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
  const { layout, writer, pursuit } = stand;
  const { endX, capsuleY: y } = layout;
  if (kind === 'stream') {
    const x = right(capsuleAt(layout, readerX, 'reads'));
    return {
      route: new PathBuilder()
        .lineTo(capsuleAt(layout, endX, 'writes').x, y)
        .lineTo(x, y)
        .toRoute(),
      isReversed: false,
    };
  }
  const who = DOWN.includes(kind) ? from : UP.includes(kind) ? to : null;
  const x = who === writer?.id ? endX : who === pursuit?.reader.id ? readerX : null;
  return x === null ? null : { route: routeToStorage(layout, x), isReversed: UP.includes(kind) };
}

/** The one that reads, where it stands now. */
function drawReader(pen: Pen, stand: Stand, shown: Shown, pursuit: Pursuit): void {
  const { reader } = pursuit;
  const { layout, writer } = stand;
  const box = capsuleAt(layout, shown.readerX, 'reads');
  if (!isDownOrDestroyed(reader)) {
    drawStorageLink(pen, layout, shown.readerX, 'reads');
    if (writer && !isDownOrDestroyed(writer)) {
      const { x } = capsuleAt(layout, layout.endX, 'writes');
      const wire = [right(box), layout.capsuleY, x, layout.capsuleY];
      pen.lines('tells', 'edge', wire, { stroke: pen.colors.lineStrong, width: 1.25 });
      drawDistance(pen, layout, pursuit, shown);
    }
  }
  pen.withOwner(reader.id, 1, () => drawInstance(pen, box, instanceAppearance(reader, false)));
}

function drawFront(pen: Pen, stand: Stand, { view }: Moment, display: LandingDisplayOptions): void {
  const shown = shownAt(stand, display.shownUs);
  drawLog(pen, stand, shown);
  if (stand.pursuit) drawReader(pen, stand, shown, stand.pursuit);
  // Where time runs fast, a trail would be as long as the way.
  const slow = { ...display, rateUs: Math.min(display.rateUs, TRAIL_US) };
  for (const flight of view.flights) {
    const route = flightRouteOf(flight, stand, shown.readerX);
    if (route) drawFlight(pen, flight, route, slow, 1.5);
  }
}

const described = ({ view }: Moment): string =>
  `The writer and a read replica share six storage nodes. The replica trails the writer on the redo log. ${describeNodeStatuses(view.instances)}`;

const drawBand = (pen: Pen, _: Stand, { widthPx, heightPx }: QuestionViewport): void =>
  pen.rect('band', 'band', { x: 0, y: 0, w: widthPx, h: heightPx }, 0, { fill: pen.colors.band });

/** Whoever reads stands on the writer's log, and it passes beneath them. */
export const readerPicture = (measure: MeasureText): DrawMoment =>
  layered<Stand>(measure, {
    layout: (moment, viewport) => ({
      layout: layoutReplicaLag(viewport),
      pursuit: pursuitOf(moment),
      writer: currentWriter(moment.view),
      widthPx: viewport.widthPx,
    }),
    ground: drawBand,
    actors: drawActors,
    front: drawFront,
    places: placesOf,
    hitTargets: (stand, moment) => powerHitTargets(moment.view, placesOf(stand, moment)),
    describe: described,
  });
