import type { RedoRecordHistory } from '../../../analysis/log/log-history.ts';
import type { LogStretch } from '../../../analysis/log/model.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';

type Lsn = RedoRecordHistory['lsn'];

export type LogColumn =
  /** A column of the fitted log. */
  | {
      readonly kind: 'stretch';
      readonly stretch: LogStretch;
      readonly first: Lsn;
      readonly last: Lsn;
    }
  | { readonly kind: 'record'; readonly entry: RedoRecordHistory }
  /** Consecutive records of other groups, collapsed into one column. */
  | {
      readonly kind: 'others';
      readonly count: number;
      readonly first: Lsn;
      readonly last: Lsn;
      readonly groups: readonly number[];
      /** The record at `last`. */
      readonly entry: RedoRecordHistory;
    }
  /** LSNs that recovery annulled and that were never assigned to a record. */
  | { readonly kind: 'cancelled'; readonly first: Lsn; readonly last: Lsn };

/**
 * Builds the columns for the records of one group, or of all groups, in LSN order. The unused LSNs
 * of each annulled range share a single column.
 */
export function buildLogColumns(
  entries: readonly RedoRecordHistory[],
  group: number | 'all',
  { volume }: Pick<ClusterView, 'volume'>,
): readonly LogColumn[] {
  const columns: LogColumn[] = [];
  const ranges = [...volume.ranges];
  const addAnnulledBefore = (before: Lsn): void => {
    const [range] = ranges;
    if (range === undefined || range.upTo >= before) return;
    ranges.shift();
    const last = columns.findLast((column) => column.kind === 'record');
    const first = Math.max(range.above, last?.kind === 'record' ? last.entry.lsn : 0) + 1;
    if (first <= range.upTo) columns.push({ kind: 'cancelled', first, last: range.upTo });
  };
  // While the VDL is held back, its line and the VCL's must not fall inside a collapsed column.
  const breaks = volume.blockingRecord ? [volume.vdl, volume.vcl] : [];
  for (const entry of entries) {
    addAnnulledBefore(entry.lsn);
    if (group === 'all' || entry.group === group) columns.push({ kind: 'record', entry });
    else collapseOtherGroup(columns, entry, breaks);
  }
  addAnnulledBefore(Number.POSITIVE_INFINITY);
  return columns;
}

function collapseOtherGroup(
  columns: LogColumn[],
  entry: RedoRecordHistory,
  breaks: readonly Lsn[],
): void {
  const { lsn, group } = entry;
  const last = columns.at(-1);
  if (last?.kind !== 'others' || breaks.includes(last.last)) {
    columns.push({ kind: 'others', count: 1, first: lsn, last: lsn, groups: [group], entry });
    return;
  }
  const groups = last.groups.includes(group) ? last.groups : [...last.groups, group];
  columns[columns.length - 1] = { ...last, count: last.count + 1, last: lsn, groups, entry };
}
