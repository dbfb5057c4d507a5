import { max } from 'd3-array';
import { clamp, overlaps, rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { HitTarget, Picture, Viewport } from '../drawing/picture.ts';
import { drawSeal } from '../drawing/seal.ts';
import { createSceneLayers, NARROW_PX } from '../drawing/sheets.ts';
import type { Micros } from '../drawing/view-types.ts';
import { lengthText, roundStep } from '../metrics/axis-words.ts';
import { faces, sized } from '../theme/fonts.ts';
import { type Arc, hopsOf, tripsOf } from './arcs.ts';
import { type BarCursor, type ComparedMoment, comparisonHeadline, type Side } from './moment.ts';
import type { Waterfall } from './waterfall.ts';

export interface Comparison extends Picture {
  readonly moment: ComparedMoment;
  readonly description: string;
}

/** The clock that both systems stand on. */
interface Clock extends Viewport {
  readonly y: number;
  readonly lengthUs: Micros;
  readonly narrow: boolean;
  xOf(us: Micros): number;
}

const MIN_AXIS_US = 2_000;
const AT_ORIGIN = [0, 0, 1] as const;

/** One write on one clock: above it Aurora's round trips side by side, below it MySQL's hops in a row. */
export function comparisonOf(
  moment: ComparedMoment,
  cursor: BarCursor | null,
  viewport: Viewport,
): Comparison {
  const { ground, actors, scene } = createSceneLayers(viewport);
  const { widthPx, heightPx } = viewport;
  const { shown } = moment;
  const narrow = widthPx < NARROW_PX;
  const edgePx = narrow ? 16 : 48;
  const bars = [...(shown?.aurora.bars ?? []), ...(shown?.mysql?.bars ?? [])];
  // Without MySQL's answer, Aurora's keeps about the room that it has beside one.
  const lengthUs = Math.max(
    MIN_AXIS_US,
    (max(bars, ({ toUs }) => toUs) ?? 0) * (shown?.mysql ? 1 : 4),
  );
  const xOf = (us: Micros): number => edgePx + (us / lengthUs) * (widthPx - 2 * edgePx);
  const clock = { ...viewport, y: Math.round(heightPx * 0.48), lengthUs, narrow, xOf };
  const trips = shown ? tripsOf(shown.aurora, { ...clock, heightPx: heightPx * 0.4 }) : [];
  const hops = shown?.mysql ? hopsOf(shown.mysql, { ...clock, heightPx: -heightPx * 0.24 }) : [];
  ground.rect('ground', 'band', rect(0, 0, widthPx, heightPx), 0, { fill: ground.colors.band });
  actors.alpha = moment.isBehind ? 0.5 : 1;
  drawTrips(actors, trips);
  drawHops(actors, hops, clock);
  drawClock(actors, clock, trips);
  drawEnds(actors, moment, clock);
  drawFigure(actors, 'aurora', moment, clock, trips);
  drawFigure(actors, 'mysql', moment, clock, []);
  const read = cursor && shown?.[cursor.side]?.bars[cursor.bar];
  const marked = [...trips, ...hops].find((arc) => read && arc.bars.includes(read));
  if (marked)
    actors.path('cursor', 'frame', marked.d, AT_ORIGIN, { stroke: actors.colors.focus, width: 5 });
  const hitTargets = [...trips, ...hops]
    .sort((a, b) => b.w - a.w)
    .map((arc) => arcHitTarget(arc, shown?.txn));
  return { scene, moment, hitTargets, description: comparisonHeadline(moment) };
}

const arcHitTarget = ({ bars, x, y, w, h }: Arc, txn = 0): HitTarget => ({
  id: bars[0]?.id ?? '',
  name: `${bars.map(({ description }) => description).join('. ')} (simulated).`,
  entity: { kind: 'transaction', id: String(txn) },
  ...rect(x, y, w, h),
});

function drawTrips(pen: Pen, trips: readonly Arc[]): void {
  const { colors } = pen;
  for (const { bars, d, isLate } of trips) {
    const [{ id = '', critical = false } = {}] = bars;
    if (critical) pen.path(`${id} sail`, 'edge', d, AT_ORIGIN, { fill: colors.ack }, 0.14);
    const late = { stroke: colors.lineStrong, width: 1.25, dash: [4, 5] };
    pen.path(
      id,
      'flight',
      d,
      AT_ORIGIN,
      isLate ? late : { stroke: colors.ackStroke, width: critical ? 4.5 : 1.75 },
    );
  }
}

const STEP_NAMES = ['EBS', 'mirror', 'standby', 'EBS', 'mirror', 'ack'];

function drawHops(pen: Pen, hops: readonly Arc[], { narrow, widthPx }: Clock): void {
  const { colors } = pen;
  const face = narrow ? faces.name : faces.clientName;
  const taken = hops.map(({ x, y, w, h }) => rect(x + w * 0.12, y, w * 0.76, h * 0.9));
  const write = (name: string, text: string, middle: number, y: number): void => {
    const w = pen.measure(text, face.font);
    const box = rect(clamp(middle - w / 2, 4, widthPx - w - 4), y + 6, w, face.size + 2);
    if (taken.some((other) => overlaps(other, box))) return;
    taken.push(rect(box.x - 4, box.y, w + 8, box.h));
    pen.text(name, text, box.x, box.y + face.size, { face, fill: colors.redoText });
  };
  const isAgain = ({ bars }: Arc): boolean => bars[0]?.id.startsWith('binlog') ?? false;
  for (const arc of hops) {
    const [{ id = '', lane = 0 } = {}] = arc.bars;
    pen.path(
      `${id} cloth`,
      'edge',
      arc.d,
      AT_ORIGIN,
      { fill: colors.redo },
      isAgain(arc) ? 0.07 : 0.16,
    );
    pen.path(id, 'flight', arc.d, AT_ORIGIN, {
      stroke: colors.redoStroke,
      width: narrow ? 1.75 : 2.5,
    });
    if (!isAgain(arc))
      write(`${id} name`, STEP_NAMES[lane] ?? '', arc.x + arc.w / 2, arc.y + arc.h);
  }
  const again = hops.filter(isAgain);
  const [first, last] = [again[0], again.at(-1)];
  if (!first || !last) return;
  const w = last.x + last.w - first.x;
  const label = pen.wording(['repeated for the binlog', 'binlog'], face, w);
  write('again', label, first.x + w / 2, max(again, ({ y, h }) => y + h) ?? 0);
}

function drawClock(
  pen: Pen,
  { y, widthPx, lengthUs, narrow, xOf }: Clock,
  trips: readonly Arc[],
): void {
  const { colors } = pen;
  pen.lines('clock', 'ruler', [0, y, widthPx, y], { stroke: colors.text, width: 2 });
  const stepUs = roundStep(lengthUs, narrow ? 4 : 8);
  const [unitUs, unit] = lengthUs < 2e6 ? [1e3, ' ms'] : [1e6, ' s'];
  const freeX = (max(trips, ({ x, w }) => x + w) ?? 0) + 24;
  for (let us = stepUs; us <= lengthUs; us += stepUs) {
    const x = Math.round(xOf(us));
    pen.lines(`tick ${us}`, 'ruler', [x, y - 8, x, y], { stroke: colors.text, width: 1.5 });
    const isLast = us + stepUs > lengthUs || xOf(us + stepUs) >= widthPx - 24;
    const text = `${us / unitUs}${isLast ? unit : ''}`;
    const how = { face: narrow ? 'dense' : 'client', fill: colors.muted, align: 'center' } as const;
    if (x > freeX && x < widthPx - 24) pen.text(`time ${us}`, text, x, y - 16, how);
  }
}

/** When each has answered; before MySQL's hops, how long it waited for its turn. */
function drawEnds(pen: Pen, { shown, stopped }: ComparedMoment, clock: Clock): void {
  const { colors } = pen;
  const { y, xOf, widthPx, heightPx } = clock;
  const r = clamp(Math.min(widthPx / 30, heightPx / 18), 10, 27);
  const turn = shown?.mysql?.bars.find(({ kind }) => kind === 'wait');
  if (turn) {
    const [from, to] = [xOf(turn.fromUs), xOf(turn.toUs)];
    pen.lines('turn', 'state', [from, y + 8, to, y + 8], {
      stroke: colors.redoStroke,
      width: 2.5,
      dash: [1, 7],
    });
    const label = pen.wording(
      ['queued behind earlier commits', 'queued', ''],
      'name',
      to - from - 8,
    );
    pen.text('turn words', label, (from + to) / 2, y + r + 22, {
      face: 'name',
      fill: colors.redoText,
      align: 'center',
    });
  }
  if (stopped.mysql && !shown?.mysql) {
    const never = { stroke: colors.failStroke, width: 2.5, dash: [7, 6] };
    pen.lines('stopped', 'state', [xOf(0), y + 10, widthPx, y + 10], never);
  }
  if (shown?.mysql) {
    const dot = { fill: colors.redo, stroke: colors.redoStroke, width: 1.75 };
    pen.circle('answered', 'seal', xOf(shown.mysql.waitedUs), y, r * 0.38, dot);
  }
  if (shown) drawSeal(pen, { x: xOf(shown.aurora.waitedUs), y }, r, shown.aurora.counted);
}

const NAMES: Readonly<Record<Side, string>> = { aurora: 'Aurora', mysql: 'mirrored MySQL' };

const figureOf = (fall: Waterfall | null | undefined, isStopped: boolean): string =>
  isStopped ? 'stopped' : fall ? lengthText(fall.waitedUs) : '…';

/** How long the write took, as large as there is room. */
function drawFigure(
  pen: Pen,
  side: Side,
  moment: ComparedMoment,
  clock: Clock,
  beside: readonly Arc[],
): void {
  const { colors } = pen;
  const { widthPx, heightPx, narrow } = clock;
  const isStopped = moment.stopped[side] === true;
  const text = figureOf(moment.shown?.[side], isStopped);
  const size = Math.round(clamp(Math.min(widthPx / 9.5, heightPx / 8.5), 18, 80));
  const [face, small] = [
    sized('ui', size, 700),
    sized('ui', clamp(Math.round(size / 3.8), 13, 20), 600),
  ];
  const [w, nameW] = [pen.measure(text, face.font), pen.measure(NAMES[side], small.font)];
  const systemColor = side === 'aurora' ? colors.ackText : colors.redoText;
  const y =
    side === 'aurora'
      ? heightPx * 0.1 + size * 0.9
      : heightPx * 0.95 - (narrow ? small.size * 1.7 : 0);
  const gap = size * 0.3;
  const freeX = Math.max(widthPx * 0.35, (max(beside, (arc) => arc.x + arc.w) ?? 0) + gap);
  const x = narrow ? widthPx - 16 - w : Math.min(freeX, widthPx - 24 - nameW - gap - w);
  pen.text(`${side} figure`, text, x, y, { face, fill: isStopped ? colors.failText : systemColor });
  const [nameX, nameY] = narrow ? [widthPx - 16 - nameW, y + small.size * 1.7] : [x + w + gap, y];
  pen.text(`${side} name`, NAMES[side], nameX, nameY, { face: small, fill: colors.muted });
}
