import { type ScaleLinear, scaleLinear } from 'd3-scale';
import type { TimeRange } from '../../../analysis/metrics/charts/time-range.ts';
import type { Rect } from '../drawing/display-list.ts';
import { formatTimeTicks } from './axis-format.ts';
import type { PlotMark, PlotPanel } from './plot.ts';

export type LinearScale = ScaleLinear<number, number>;

const TICK_SPACING_PX = 140;
const LABEL_HEIGHT_PX = 15;

/** Returns a scale that maps the time range onto the width of a chart's plot area. */
export const createTimeScale = ({ fromUs, toUs }: TimeRange, { x, w }: Rect): LinearScale =>
  scaleLinear([fromUs, toUs], [x, x + Math.max(1, w)]);

const PANEL_GAP_PX = 18;
/** The fraction of the height given to the upper panel of a two-panel chart. */
const UPPER_PANEL_SHARE = 0.6;

/** Returns the y scale of each panel. Panels are stacked from top to bottom. */
export function createValueScales(
  panels: readonly PlotPanel[],
  { y, h }: Rect,
): readonly LinearScale[] {
  const upperPx = panels.length > 1 ? (h - PANEL_GAP_PX) * UPPER_PANEL_SHARE : h;
  return panels.map(({ domain }, i) =>
    scaleLinear(domain, i > 0 ? [y + h, y + upperPx + PANEL_GAP_PX] : [y + upperPx, y]),
  );
}

interface Tick {
  readonly value: number;
  readonly text: string;
}

/**
 * Returns the ticks of a value axis, or only the first and last if space is tight. A short unit is
 * appended to the last label.
 */
export function valueTicks(panel: PlotPanel, y: LinearScale): readonly Tick[] {
  const { ticks, domain } = panel;
  // Thousands of milliseconds would not fit beside the axis.
  const [unit, divisor] =
    panel.unit === 'ms' && domain[1] >= 1_000 ? ['s', 1_000] : [panel.unit, 1];
  const digits = decimalsForTicks(ticks.map((tick) => tick / divisor));
  const unitSuffix = unit.length <= 2 ? ` ${unit}`.trimEnd() : '';
  const [bottom = 0, top = 0] = y.range();
  const isTight = bottom - top < (ticks.length - 1) * LABEL_HEIGHT_PX;
  const visible = isTight ? ticks.filter((_, i, { length }) => i % (length - 1) === 0) : ticks;
  return visible.map((value, i) => ({
    value,
    text: `${(value / divisor).toFixed(digits)}${i === visible.length - 1 ? unitSuffix : ''}`,
  }));
}

/** Returns the number of decimal places needed to distinguish adjacent ticks. */
function decimalsForTicks(ticks: readonly number[]): number {
  const [first = 0, second = 1] = ticks;
  return Math.max(0, Math.ceil(-Math.log10(Math.abs(second - first) || 1) - 1e-9));
}

export function timeTicks(x: LinearScale): readonly Tick[] {
  const [left = 0, right = 1] = x.range();
  const ticks = x.ticks(Math.max(2, Math.floor((right - left) / TICK_SPACING_PX)));
  const texts = formatTimeTicks(ticks);
  return ticks.map((value, i) => ({ value, text: texts[i] ?? '' }));
}

/** The label of a series or reference line, and its y coordinate. */
interface Label {
  readonly text: string;
  readonly y: number;
}

/**
 * Places a label at the right end of each series and reference line, moving labels apart where they
 * would overlap.
 */
export function layoutSeriesLabels(panel: PlotPanel, y: LinearScale): readonly Label[] {
  const [bottom = 0, top = 0] = y.range();
  const preferred = [
    ...panel.guides.map(({ value, label }) => ({ text: label, y: y(value) })),
    ...panel.marks.flatMap((mark) => endLabelOf(mark, y)),
  ]
    // Sort before clamping, so that labels pushed to an edge stay in the same order as their lines.
    .toSorted((a, b) => a.y - b.y)
    .map((label) => ({ ...label, y: Math.max(top + 2, Math.min(bottom - 5, label.y)) }));
  return spreadLabels(preferred, bottom - 5);
}

function endLabelOf(mark: PlotMark, y: LinearScale): readonly Label[] {
  const last = mark.points.at(-1);
  if (!mark.label || !last) return [];
  const [, from, to] = last;
  const value = mark.kind === 'area' ? (from + (to ?? from)) / 2 : (to ?? from);
  return [{ text: mark.label, y: y(value) }];
}

function spreadLabels(labels: readonly Label[], bottom: number): readonly Label[] {
  const down: Label[] = [];
  for (const label of labels) {
    const above = down.at(-1);
    down.push(above ? { ...label, y: Math.max(label.y, above.y + LABEL_HEIGHT_PX) } : label);
  }
  const up: Label[] = [];
  for (const label of down.toReversed()) {
    const below = up.at(-1)?.y ?? bottom + LABEL_HEIGHT_PX;
    up.push({ ...label, y: Math.min(label.y, below - LABEL_HEIGHT_PX) });
  }
  return up;
}
