/**
 * Compares one commit on Aurora with the same commit on mirrored MySQL (SIGMOD'17 §3.1 and §3.2).
 *
 * `commit-pairs.ts` matches transactions across the two simulations, and `waterfall.ts` splits each
 * commit's latency into bars. A `ComparisonMoment` holds both waterfalls. `arcs.ts` turns the bars
 * into arcs, which this file draws on a shared time axis. `commit-stats.ts` computes I/Os and
 * latency over the whole run.
 */

import { max } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { clamp, overlaps, rect } from '../drawing/geometry.ts';
import { createSceneLayers, NARROW_VIEWPORT_PX } from '../drawing/layers.ts';
import type { Pen } from '../drawing/pen.ts';
import type { HitTarget, Picture, Viewport } from '../drawing/picture.ts';
import { drawQuorumBadge } from '../drawing/quorum-badge.ts';
import type { Micros } from '../drawing/view-types.ts';
import { formatLatency, niceTickStep } from '../metrics/axis-format.ts';
import { canvasFonts, createCanvasFont } from '../theme/fonts.ts';
import { hopArcs, roundTripArcs, type WaterfallArc } from './arcs.ts';
import {
  type ComparedSystem,
  type ComparisonMoment,
  comparisonHeadline,
  type WaterfallCursor,
} from './moment.ts';
import type { CommitWaterfall } from './waterfall.ts';

export interface ComparisonPicture extends Picture {
  readonly moment: ComparisonMoment;
  readonly description: string;
}

/** The time axis shared by both systems. */
interface TimeAxis extends Viewport {
  readonly y: number;
  readonly lengthUs: Micros;
  readonly narrow: boolean;
  xOf(us: Micros): number;
}

const MIN_AXIS_US = 2_000;
const IDENTITY_TRANSFORM = [0, 0, 1] as const;

/**
 * Builds the picture of one commit on a shared time axis, with Aurora's parallel round trips above
 * the axis and MySQL's sequential hops below it.
 */
export function buildComparisonPicture(
  moment: ComparisonMoment,
  cursor: WaterfallCursor | null,
  viewport: Viewport,
): ComparisonPicture {
  const { ground, actors, scene } = createSceneLayers(viewport);
  const { widthPx, heightPx } = viewport;
  const { transaction } = moment;
  const narrow = widthPx < NARROW_VIEWPORT_PX;
  const edgePx = narrow ? 16 : 48;
  const bars = [...(transaction?.aurora.bars ?? []), ...(transaction?.mysql?.bars ?? [])];
  // Until MySQL commits, extend the axis to a longer time span, so that Aurora's arcs keep about
  // the same width when MySQL's arcs appear.
  const lengthUs = Math.max(
    MIN_AXIS_US,
    (max(bars, ({ toUs }) => toUs) ?? 0) * (transaction?.mysql ? 1 : 4),
  );
  const xOf = scaleLinear([0, lengthUs], [edgePx, widthPx - edgePx]);
  const axis = { ...viewport, y: Math.round(heightPx * 0.48), lengthUs, narrow, xOf };
  const trips = transaction
    ? roundTripArcs(transaction.aurora, { ...axis, heightPx: heightPx * 0.4 })
    : [];
  const hops = transaction?.mysql
    ? hopArcs(transaction.mysql, { ...axis, heightPx: -heightPx * 0.24 })
    : [];
  ground.rect('ground', 'band', rect(0, 0, widthPx, heightPx), 0, { fill: ground.colors.band });
  actors.alpha = moment.isBehind ? 0.5 : 1;
  drawRoundTrips(actors, trips);
  drawHops(actors, hops, axis);
  drawTimeAxis(actors, axis, trips);
  drawCommitMarkers(actors, moment, axis);
  drawLatencyLabel(actors, 'aurora', moment, axis, trips);
  drawLatencyLabel(actors, 'mysql', moment, axis, []);
  const focusedBar = cursor && transaction?.[cursor.side]?.bars[cursor.bar];
  const focusedArc = [...trips, ...hops].find((arc) => focusedBar && arc.bars.includes(focusedBar));
  if (focusedArc)
    actors.path('cursor', 'frame', focusedArc.d, IDENTITY_TRANSFORM, {
      stroke: actors.colors.focus,
      width: 5,
    });
  const hitTargets = [...trips, ...hops]
    .sort((a, b) => b.w - a.w)
    .map((arc) => arcHitTarget(arc, transaction?.txn));
  return { scene, moment, hitTargets, description: comparisonHeadline(moment) };
}

const arcHitTarget = ({ bars, x, y, w, h }: WaterfallArc, txn = 0): HitTarget => ({
  id: bars[0]?.id ?? '',
  name: `${bars.map(({ description }) => description).join('. ')} (simulated).`,
  entity: { kind: 'transaction', id: String(txn) },
  ...rect(x, y, w, h),
});

function drawRoundTrips(pen: Pen, trips: readonly WaterfallArc[]): void {
  const { colors } = pen;
  for (const { bars, d, isLate } of trips) {
    const [{ id = '', critical = false } = {}] = bars;
    if (critical) pen.path(`${id} sail`, 'edge', d, IDENTITY_TRANSFORM, { fill: colors.ack }, 0.14);
    const late = { stroke: colors.lineStrong, width: 1.25, dash: [4, 5] };
    pen.path(
      id,
      'flight',
      d,
      IDENTITY_TRANSFORM,
      isLate ? late : { stroke: colors.ackStroke, width: critical ? 4.5 : 1.75 },
    );
  }
}

const STEP_NAMES = ['EBS', 'mirror', 'standby', 'EBS', 'mirror', 'ack'];

function drawHops(pen: Pen, hops: readonly WaterfallArc[], { narrow, widthPx }: TimeAxis): void {
  const { colors } = pen;
  const face = narrow ? canvasFonts.name : canvasFonts.clientName;
  const occupied = hops.map(({ x, y, w, h }) => rect(x + w * 0.12, y, w * 0.76, h * 0.9));
  const placeLabel = (name: string, text: string, middle: number, y: number): void => {
    const w = pen.measure(text, face.font);
    const box = rect(clamp(middle - w / 2, 4, widthPx - w - 4), y + 6, w, face.size + 2);
    if (occupied.some((other) => overlaps(other, box))) return;
    occupied.push(rect(box.x - 4, box.y, w + 8, box.h));
    pen.text(name, text, box.x, box.y + face.size, { face, fill: colors.redoText });
  };
  const isBinlogHop = ({ bars }: WaterfallArc): boolean =>
    bars[0]?.id.startsWith('binlog') ?? false;
  for (const arc of hops) {
    const [{ id = '', lane = 0 } = {}] = arc.bars;
    pen.path(
      `${id} cloth`,
      'edge',
      arc.d,
      IDENTITY_TRANSFORM,
      { fill: colors.redo },
      isBinlogHop(arc) ? 0.07 : 0.16,
    );
    pen.path(id, 'flight', arc.d, IDENTITY_TRANSFORM, {
      stroke: colors.redoStroke,
      width: narrow ? 1.75 : 2.5,
    });
    if (!isBinlogHop(arc))
      placeLabel(`${id} name`, STEP_NAMES[lane] ?? '', arc.x + arc.w / 2, arc.y + arc.h);
  }
  const binlogHops = hops.filter(isBinlogHop);
  const [first, last] = [binlogHops[0], binlogHops.at(-1)];
  if (!first || !last) return;
  const w = last.x + last.w - first.x;
  const label = pen.pickFittingText(['repeated for the binlog', 'binlog'], face, w);
  placeLabel('again', label, first.x + w / 2, max(binlogHops, ({ y, h }) => y + h) ?? 0);
}

function drawTimeAxis(
  pen: Pen,
  { y, widthPx, lengthUs, narrow, xOf }: TimeAxis,
  trips: readonly WaterfallArc[],
): void {
  const { colors } = pen;
  pen.lines('clock', 'ruler', [0, y, widthPx, y], { stroke: colors.text, width: 2 });
  const stepUs = niceTickStep(lengthUs, narrow ? 4 : 8);
  const [unitUs, unit] = lengthUs < 2e6 ? [1e3, ' ms'] : [1e6, ' s'];
  const freeX = (max(trips, ({ x, w }) => x + w) ?? 0) + 24;
  for (let us = stepUs; us <= lengthUs; us += stepUs) {
    const x = Math.round(xOf(us));
    pen.lines(`tick ${us}`, 'ruler', [x, y - 8, x, y], { stroke: colors.text, width: 1.5 });
    const isLast = us + stepUs > lengthUs || xOf(us + stepUs) >= widthPx - 24;
    const text = `${us / unitUs}${isLast ? unit : ''}`;
    const style = {
      face: narrow ? 'dense' : 'client',
      fill: colors.muted,
      align: 'center',
    } as const;
    if (x > freeX && x < widthPx - 24) pen.text(`time ${us}`, text, x, y - 16, style);
  }
}

/**
 * Marks the time at which each system committed, and the time that the MySQL commit spent queued
 * before its first hop.
 */
function drawCommitMarkers(
  pen: Pen,
  { transaction, stopped }: ComparisonMoment,
  axis: TimeAxis,
): void {
  const { colors } = pen;
  const { y, xOf, widthPx, heightPx } = axis;
  const r = clamp(Math.min(widthPx / 30, heightPx / 18), 10, 27);
  const queueWait = transaction?.mysql?.bars.find(({ kind }) => kind === 'wait');
  if (queueWait) {
    const [from, to] = [xOf(queueWait.fromUs), xOf(queueWait.toUs)];
    pen.lines('turn', 'state', [from, y + 8, to, y + 8], {
      stroke: colors.redoStroke,
      width: 2.5,
      dash: [1, 7],
    });
    const label = pen.pickFittingText(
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
  if (stopped.mysql && !transaction?.mysql) {
    const stoppedStyle = { stroke: colors.failStroke, width: 2.5, dash: [7, 6] };
    pen.lines('stopped', 'state', [xOf(0), y + 10, widthPx, y + 10], stoppedStyle);
  }
  if (transaction?.mysql) {
    const dot = { fill: colors.redo, stroke: colors.redoStroke, width: 1.75 };
    pen.circle('answered', 'seal', xOf(transaction.mysql.waitedUs), y, r * 0.38, dot);
  }
  if (transaction)
    drawQuorumBadge(
      pen,
      { x: xOf(transaction.aurora.waitedUs), y },
      r,
      transaction.aurora.quorumSlots,
    );
}

const SYSTEM_NAMES: Readonly<Record<ComparedSystem, string>> = {
  aurora: 'Aurora',
  mysql: 'mirrored MySQL',
};

const latencyLabel = (waterfall: CommitWaterfall | null | undefined, isStopped: boolean): string =>
  isStopped ? 'stopped' : waterfall ? formatLatency(waterfall.waitedUs) : '…';

/** Draws a system's commit latency and name, in a font size that scales with the viewport. */
function drawLatencyLabel(
  pen: Pen,
  side: ComparedSystem,
  moment: ComparisonMoment,
  axis: TimeAxis,
  adjacentArcs: readonly WaterfallArc[],
): void {
  const { colors } = pen;
  const { widthPx, heightPx, narrow } = axis;
  const isStopped = moment.stopped[side] === true;
  const text = latencyLabel(moment.transaction?.[side], isStopped);
  const size = Math.round(clamp(Math.min(widthPx / 9.5, heightPx / 8.5), 18, 80));
  const [face, small] = [
    createCanvasFont('ui', size, 700),
    createCanvasFont('ui', clamp(Math.round(size / 3.8), 13, 20), 600),
  ];
  const [w, nameW] = [pen.measure(text, face.font), pen.measure(SYSTEM_NAMES[side], small.font)];
  const systemColor = side === 'aurora' ? colors.ackText : colors.redoText;
  const y =
    side === 'aurora'
      ? heightPx * 0.1 + size * 0.9
      : heightPx * 0.95 - (narrow ? small.size * 1.7 : 0);
  const gap = size * 0.3;
  const freeX = Math.max(widthPx * 0.35, (max(adjacentArcs, (arc) => arc.x + arc.w) ?? 0) + gap);
  const x = narrow ? widthPx - 16 - w : Math.min(freeX, widthPx - 24 - nameW - gap - w);
  pen.text(`${side} figure`, text, x, y, { face, fill: isStopped ? colors.failText : systemColor });
  const [nameX, nameY] = narrow ? [widthPx - 16 - nameW, y + small.size * 1.7] : [x + w + gap, y];
  pen.text(`${side} name`, SYSTEM_NAMES[side], nameX, nameY, { face: small, fill: colors.muted });
}
