import type { IntervalEstimate } from '../../../../../analysis/experiments/rules/figures.ts';
import type { RuleResultRow } from '../../../../../graphics/scene/experiments/icicles.ts';
import type { OfferedRows } from '../../../hooks/offer.ts';

const estimate = (key: string, head: string, unit: string): OfferedRows['columns'] => [
  { key, head: `${head} (${unit}, simulated)` },
  { key: `${key}Low`, head: `${head}, at least (${unit}, simulated)` },
  { key: `${key}High`, head: `${head}, at most (${unit}, simulated)` },
];

const COLUMNS: OfferedRows['columns'] = [
  { key: 'rule', head: 'Rule' },
  { key: 'runs', head: 'Runs (number)' },
  { key: 'commits', head: 'Commits (number)' },
  { key: 'lossyRuns', head: 'Runs that lost answered writes (number)' },
  { key: 'lost', head: 'Answered writes lost (number)' },
  ...estimate('writable', 'Writes possible', 'part of the time'),
  ...estimate('readable', 'Reads possible', 'part of the time'),
  ...estimate('p50Us', 'Half of all commits within', 'µs'),
  ...estimate('p99Us', '99 % within', 'µs'),
  ...estimate('p999Us', '99.9 % within', 'µs'),
];

const cells = ({ value, low, high }: IntervalEstimate) => [value, low, high];

/** The comparison as data; empty where nobody was answered, or nobody waited longer. */
export const rulesRows = (rows: readonly RuleResultRow[]): OfferedRows | null =>
  rows.length === 0
    ? null
    : {
        columns: COLUMNS,
        rows: rows.map(({ name, stats }) => [
          name,
          stats.runs,
          stats.commits,
          stats.lossyRuns,
          stats.lost,
          ...[stats.writable, stats.readable].flatMap(cells),
          ...[stats.p50Us, stats.p99Us, stats.p999Us].flatMap(cells),
        ]),
        range: `Seeds 1 to ${rows[0]?.stats.runs ?? 0}.`,
      };
