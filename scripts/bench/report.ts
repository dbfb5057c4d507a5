import { extent, median } from 'd3-array';
import type { Bound, Series } from './benchmark.ts';

const numberFormat = new Intl.NumberFormat('en-US', { maximumSignificantDigits: 3 });
const medianOf = (values: readonly number[]): number => median(values) ?? Number.NaN;

/** Formats values as their median, followed by their range if they differ. */
function formatSpread(
  values: readonly number[],
  format: (value: number) => string,
  unit: string,
): string {
  const [min = Number.NaN, max = Number.NaN] = extent(values);
  const range = min === max ? '' : ` (${format(min)}–${format(max)})`;
  return `${format(medianOf(values))}${unit}${range}`;
}

const formatBound = (bound: Bound): string =>
  'min' in bound ? `≥ ${bound.min}` : `≤ ${bound.max}`;

/** Describes a budget and whether the median meets it. A round without a value fails it. */
function verdict(values: readonly number[], bound: Bound, unit: string): string {
  const value = values.some(Number.isNaN) ? Number.NaN : medianOf(values);
  const isMet = 'min' in bound ? value >= bound.min : value <= bound.max;
  return `${formatBound(bound)}${unit}: ${isMet ? 'met' : 'MISSED'}`;
}

/**
 * Formats one row of the results table. The ratio is the working tree's value divided by the
 * baseline's in the same round, so it cancels changes in the machine's speed between rounds.
 */
export function formatRow(series: Series): string {
  const { label, current, baseline, limit, maxRatio } = series;
  const unit = series.unit && ` ${series.unit}`;
  const ratios = baseline.map((value, round) =>
    value === current[round] ? 1 : (current[round] ?? Number.NaN) / value,
  );
  const isPaired = ratios.length > 0;
  const ratioVerdict = maxRatio ? verdict(ratios, { max: maxRatio }, '×') : '';
  return tableRow([
    label,
    isPaired ? numberFormat.format(medianOf(baseline)) + unit : '',
    formatSpread(current, numberFormat.format, unit),
    isPaired ? formatSpread(ratios, (ratio) => ratio.toFixed(2), '×') : '',
    limit ? verdict(current, limit, unit) : ratioVerdict,
  ]);
}

const COLUMN_WIDTHS = [62, 16, 34, 18, 0];

/** Formats a row of a Markdown table. The widths are fixed, so rows can be printed as they finish. */
const tableRow = (cells: readonly string[], padding = ' '): string =>
  `| ${cells.map((cell, i) => cell.padEnd(COLUMN_WIDTHS[i] ?? 0, padding)).join(' | ')} |`;

export function formatHeader(revision: string): string {
  const titles = ['Measurement', revision, 'Working tree (range)', 'Ratio (range)', 'Budget'];
  const rules = titles.map(() => '---');
  return `${tableRow(titles)}\n${tableRow(rules, '-')}`;
}
