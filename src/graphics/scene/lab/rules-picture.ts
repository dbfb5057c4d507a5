/**
 * Charts the write outages and commit latencies that clients see under each quorum rule, using bars
 * from `duration-bars.ts`.
 *
 * This folder has one picture per kind of experiment. `quorum-picture.ts` charts the expected time
 * to a loss (SIGMOD'17 §2), `curves-picture.ts` compares simulated curves with published values,
 * and `counterexample-picture.ts` shows what goes wrong when a protocol rule is broken. Each builds
 * a `Picture` from computed results, and the text files beside them format the descriptions.
 */

import { least, max, range, ticks } from 'd3-array';
import type { Wordings } from '../../../analysis/cluster/model.ts';
import { formatCount } from '../../../text/format.ts';
import { formatShortDuration } from '../../../text/time.ts';
import { drawBaseline, drawGrid, drawInnerYLabels } from '../chart-kit/axes.ts';
import { createPlotArea, type PlotArea } from '../chart-kit/plot-area.ts';
import type { Tick } from '../chart-kit/ticks.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, clamp, distanceToRect, rect } from '../drawing/geometry.ts';
import { createSceneLayers } from '../drawing/layers.ts';
import type { Pen } from '../drawing/pen.ts';
import type { HitTarget, Picture, Viewport } from '../drawing/picture.ts';
import {
  buildDurationBars,
  type DurationBar,
  type DurationMetric,
  type QuorumRuleOutcomeRow,
  type RuleColumn,
} from './duration-bars.ts';
import { drawQuorumRuleIcon } from './rule-icon.ts';
import { formatLatencyEstimate, formatPercentEstimate } from './rules-text.ts';

/** The hit target of a bar. A click opens the run at the time that the bar represents. */
export interface DurationBarHitTarget extends HitTarget, Pick<DurationBar, 'example'> {
  readonly rule: string;
}

interface RuleComparisonOptions {
  readonly metric: DurationMetric;
  /** The ID of the bar that has keyboard focus. */
  readonly cursor: string | null;
  /** The progress of rules that have no statistics yet. */
  readonly finishedRuns?: number;
}

/** Each title has several wordings, and the longest that fits is drawn. */
const AXIS_TITLES = {
  standstills: {
    y: 'Time without writes',
    x: ['Simulated runs (green dot: no outage)', 'Simulated runs', 'Runs'],
  },
  waits: {
    y: 'Commit latency',
    x: ['Commits, from fastest to slowest', 'Commits, fastest first', 'Commits'],
  },
} as const;

const EMPTY_NOTES = {
  standstills: ['Writes never stopped', 'None'],
  waits: ['No commits', 'None'],
} as const;

const TICK_PITCH_PX = 48;
const MAX_TICKS = 4;
const GAP_PX = 6;
const TOP_PX = 48;
const X_TITLE_PX = 24;
const SHORT_VIEWPORT_PX = 300;
/** A short chart leaves out the rules' icons. */
const FOOTER_PX = { tall: 104, short: 56 };
const NARROW_COLUMN_PX = 220;
const MIN_BAR_PITCH_PX = 4;
/** Bars are too thin to hit with a finger, so a point within this distance counts as a hit. */
const HIT_RADIUS_PX = 12;

/**
 * Builds a chart with one column per quorum rule, all on the same scale. Its bars show
 * the write outages or commit latencies that clients experienced.
 */
export function buildRuleComparisonPicture(
  rows: readonly RuleColumn[],
  options: RuleComparisonOptions,
  viewport: Viewport,
): Picture<DurationBarHitTarget> {
  const { ground, actors: pen, front, scene } = createSceneLayers(viewport);
  const w = (viewport.widthPx + GAP_PX) / Math.max(1, rows.length) - GAP_PX;
  const edgePx = w < NARROW_COLUMN_PX ? 8 : 24;
  const all = rows.map((row) => ({
    row,
    ...buildDurationBars(row, options.metric, (w - 2 * edgePx) / MIN_BAR_PITCH_PX),
  }));
  const longestUs = max(all, ({ bars }) => max(bars, ({ lengthUs }) => lengthUs)) ?? 0;
  const footerPx = FOOTER_PX[viewport.heightPx < SHORT_VIEWPORT_PX ? 'short' : 'tall'];
  const baseY = viewport.heightPx - footerPx - X_TITLE_PX;
  const topUs = longestUs || 1_000;
  const yTicks = ticks(0, longestUs, clamp((baseY - TOP_PX) / TICK_PITCH_PX, 1.5, MAX_TICKS))
    .slice(1)
    .map((us): Tick => [us, formatShortDuration(us)]);
  const titles = AXIS_TITLES[options.metric];
  front.text('y title', titles.y, edgePx, 20, { face: 'name', fill: pen.colors.text });
  const hitTargets = all.flatMap(({ row, positionCount, bars }, i) => {
    const column = rect(i * (w + GAP_PX), 0, w, viewport.heightPx);
    const inside = rect(column.x + edgePx, TOP_PX, w - 2 * edgePx, baseY - TOP_PX);
    const area = createPlotArea(inside, [0, 1], [0, topUs]);
    ground.rect(row.id, 'band', column, 0, { fill: ground.colors.band });
    if (i === 0) drawInnerYLabels(front, area, yTicks, front.colors.band);
    pen.withOwner(row.id, 1, () => {
      drawGrid(pen, area, yTicks);
      drawBaseline(pen, area);
      drawCenteredNote(pen, 'x title', titles.x, inside, baseY + 17);
      if (options.metric === 'standstills')
        drawRunDots(pen, positionCount, row.stats?.runs ?? options.finishedRuns ?? 0, bars, area);
      if (row.stats && bars.length === 0)
        drawCenteredNote(pen, 'empty', EMPTY_NOTES[options.metric], inside, baseY - 22);
      drawFooter(pen, row, options.metric, { ...inside, y: column.h - footerPx, h: footerPx });
    });
    return bars.map((bar): DurationBarHitTarget => {
      const id = `${row.id} ${bar.position}`;
      const barWidth = clamp(inside.w / positionCount - 1, 1.5, 12);
      const tipY = area.yOf(bar.lengthUs ?? topUs);
      const box = rect(area.xOf(bar.position) - barWidth / 2, tipY, barWidth, baseY - tipY);
      pen.withOwner(id, 1, () =>
        drawDurationBar(pen, bar, box, options.metric, options.cursor === id),
      );
      return {
        id,
        name: bar.description,
        entity: null,
        rule: row.id,
        example: bar.example,
        ...box,
      };
    });
  });
  const hitTest = (x: number, y: number): DurationBarHitTarget | null => {
    const nearest = least(hitTargets, (target) => distanceToRect(target, { x, y }));
    return nearest && distanceToRect(nearest, { x, y }) < HIT_RADIUS_PX ? nearest : null;
  };
  return { scene, hitTargets, hitTest };
}

function drawCenteredNote(pen: Pen, id: string, wordings: Wordings, { x, w }: Rect, y: number) {
  const text = pen.pickFittingText(wordings, 'dense', w);
  pen.text(id, text, x + w / 2, y, { face: 'dense', align: 'center' });
}

/** Marks each run without an outage, and leaves a ring for each run that has not finished. */
function drawRunDots(
  pen: Pen,
  count: number,
  finished: number,
  bars: readonly DurationBar[],
  area: PlotArea,
): void {
  const taken = new Set(bars.map(({ position }) => Math.floor(position * count)));
  const r = clamp(area.w / count / 2 - 1, 1, 6);
  for (const i of range(count).filter((each) => !taken.has(each))) {
    const style = i < finished ? { fill: pen.colors.ack } : { stroke: pen.colors.lineStrong };
    pen.circle(`run ${i}`, 'mark', area.xOf((i + 0.5) / count), bottom(area) - r - 2, r, style);
  }
}

/** Each mark is two lines, as offsets from the bar's tip. */
const CROSS = [-4, -3, 4, -11, -4, -11, 4, -3];
const ARROW = [-4, -4, 0, -10, 0, -10, 4, -4];

function drawDurationBar(
  pen: Pen,
  { isFailure, isOpenEnded }: DurationBar,
  { x, y, w, h }: Rect,
  metric: DurationMetric,
  isFocused: boolean,
): void {
  const { failStroke, failText, redoStroke, focus } = pen.colors;
  const [tipX, tipY] = [x + w / 2, y + h - Math.max(h, 3)];
  const fill = metric === 'waits' && !isFailure ? redoStroke : failStroke;
  pen.rect('bar', 'mark', rect(x, tipY, w, y + h - tipY), 0, { fill });
  const tip = (isFailure ? CROSS : ARROW).map((by, k) => by + (k % 2 ? tipY : tipX));
  if (isFailure || isOpenEnded)
    pen.lines(isFailure ? 'lost' : 'open', 'mark', tip, { stroke: failText, width: 2 });
  if (isFocused) pen.circle('read', 'frame', tipX, tipY, 8, { stroke: focus, width: 2 });
}

function figureWordings(rule: QuorumRuleOutcomeRow, metric: DurationMetric): readonly string[] {
  const { writable, p50Us } = rule.stats;
  const [share, median] = [formatPercentEstimate(writable), formatLatencyEstimate(p50Us)];
  if (metric === 'waits') return [`median ${median}`, median];
  return rule.isStillStopped
    ? [`writable ${share}, still stopped at the end`, `${share}, still stopped`, 'stopped']
    : [`writable ${share}`, share];
}

function drawFooter(pen: Pen, rule: RuleColumn, metric: DurationMetric, inside: Rect): void {
  const { text, failText } = pen.colors;
  const hasIcon = inside.h === FOOTER_PX.tall;
  const isNarrow = !hasIcon || inside.w < NARROW_COLUMN_PX;
  const top = inside.y;
  const r = isNarrow ? 17 : 38;
  const iconCenter = isNarrow
    ? { x: inside.x + inside.w / 2, y: top + 26 }
    : { x: inside.x + r, y: top + inside.h / 2 };
  if (hasIcon) drawQuorumRuleIcon(pen, rule.slots, iconCenter, r);
  const [x, y, pitch] = isNarrow
    ? [iconCenter.x, top + inside.h - 42, 17]
    : [iconCenter.x + r + 14, iconCenter.y - 6, 22];
  const maxWidth = isNarrow ? inside.w + 12 : inside.x + inside.w + 16 - x;
  const style = { maxWidth, align: isNarrow ? 'center' : 'left' } as const;
  const face = isNarrow ? 'dense' : 'client';
  pen.text('name', rule.name, x, y, {
    ...style,
    face: isNarrow ? 'name' : 'cardTitle',
    fill: text,
  });
  if (!rule.stats) return;
  const { lossyRuns } = rule.stats;
  pen.text('figure', figureWordings(rule, metric), x, y + pitch, { ...style, face });
  if (lossyRuns === 0) return;
  const lost = [
    `× ${formatCount(lossyRuns, 'run')} lost commits`,
    `× ${formatCount(lossyRuns, 'run')}`,
  ];
  pen.text('lost', lost, x, y + 2 * pitch, { ...style, face, fill: failText });
}
