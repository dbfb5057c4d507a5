/** One row of the results table: a measurement and its budget. */
export interface ResultRow {
  readonly label: string;
  readonly budget: string;
  readonly measured: string;
  /** Null if the measurement is not checked against a budget. */
  readonly passes: boolean | null;
}

export interface SampleSummary {
  readonly median: number;
  readonly min: number;
  readonly max: number;
}

export function summarizeSamples(values: readonly number[]): SampleSummary {
  const sorted = values.toSorted((a, b) => a - b);
  return {
    median: quantile(sorted, 0.5),
    min: sorted[0] ?? Number.NaN,
    max: sorted[sorted.length - 1] ?? Number.NaN,
  };
}

/** Returns the quantile at `rank` (0 to 1) of values sorted in ascending order. */
export const quantile = (sorted: readonly number[], rank: number): number =>
  sorted[Math.min(sorted.length - 1, Math.floor(rank * sorted.length))] ?? Number.NaN;

/**
 * Formats a number with two decimals below 10, one decimal below 100, and none otherwise. Thousands
 * are separated by spaces.
 */
export function formatNumber(value: number): string {
  if (!Number.isFinite(value)) return '–';
  const digits = Math.abs(value) >= 100 ? 0 : Math.abs(value) >= 10 ? 1 : 2;
  return value.toFixed(digits).replace(/\B(?=(\d{3})+(?!\d))/g, digits === 0 ? ' ' : '');
}

export const formatWithRange = ({ median, min, max }: SampleSummary, unit: string): string =>
  `${formatNumber(median)} ${unit} (${formatNumber(min)}–${formatNumber(max)})`;

export function printTable(rows: readonly ResultRow[]): void {
  const verdict = ({ passes }: ResultRow): string =>
    passes === null ? '' : passes ? 'pass' : 'SHORT';
  const cells = rows.map((row) => [row.label, row.budget, row.measured, verdict(row)]);
  const all = [['What', 'Budget', 'Measured', ''], ...cells];
  const widths = [0, 1, 2, 3].map((i) => Math.max(...all.map((cell) => (cell[i] ?? '').length)));
  const line = (cell: readonly string[]): string =>
    cell
      .map((text, i) => text.padEnd(widths[i] ?? 0))
      .join('  ')
      .trimEnd();
  const [head = [], ...rest] = all;
  console.log(line(head));
  console.log(widths.map((width) => '─'.repeat(width)).join('  '));
  for (const cell of rest) console.log(line(cell));
}
