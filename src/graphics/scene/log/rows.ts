import type { RedoRecordHistory } from '../../../analysis/history/log-history.ts';
import { recordState } from '../../../sim/aurora/view/record-state.ts';
import type { ClusterView, SegmentView } from '../../../sim/aurora/view/view.ts';

/** A row of the log table, which shows each record's state at the writer or at one segment. */
export type LogTableRow = { readonly name: string; readonly detail: string } & (
  | { readonly kind: 'writer' }
  | { readonly kind: 'segment'; readonly segment: SegmentView }
);

/** Returns a row for the writer, followed by a row for each segment of the displayed groups. */
export const logTableRows = (
  { groups }: ClusterView,
  group: number | 'all',
): readonly LogTableRow[] => [
  { kind: 'writer', name: 'Writer', detail: '' },
  ...groups
    .filter(({ id }) => group === 'all' || id === group)
    .flatMap(({ id, segments }) =>
      segments.map((segment): LogTableRow => {
        const detail = `(${group === 'all' ? `PG ${id}, ` : ''}segment ${segment.member})`;
        return { kind: 'segment', name: segment.host, detail, segment };
      }),
    ),
];

/**
 * The state of a record at one segment. `other-group` means that it belongs to another group, and
 * `unsent` that it has not been sent yet.
 */
export type RecordCellState =
  | 'other-group'
  | 'annulled'
  | 'acknowledged'
  | 'stored'
  | 'gap'
  | 'sent'
  | 'unsent';

export function recordCellState(
  view: ClusterView,
  segment: SegmentView,
  entry: RedoRecordHistory,
): RecordCellState {
  if (entry.group !== segment.group) return 'other-group';
  const { lsn } = entry;
  const { isAnnulled, isStored, isAcked } = recordState(view, segment, lsn);
  if (isAnnulled) return 'annulled';
  // The history also has the acks that an earlier writer received.
  if (isStored) return isAcked || entry.acked.has(segment.id) ? 'acknowledged' : 'stored';
  if (entry.sentUs === null) return 'unsent';
  return segment.highest > lsn ? 'gap' : 'sent';
}

const CELL_STATE_LABELS: Readonly<Record<RecordCellState, string>> = {
  'other-group': 'in another protection group',
  annulled: 'truncated by crash recovery',
  acknowledged: 'acknowledged',
  stored: 'stored',
  gap: 'missing (a gap)',
  sent: 'sent, not stored yet',
  unsent: 'not sent yet',
};

/**
 * Describes a record's state at a segment, including its source if it did not come from the writer.
 */
export function describeRecordOnSegment(
  view: ClusterView,
  segment: SegmentView,
  entry: RedoRecordHistory,
): string {
  const source = entry.stored.get(segment.id)?.via;
  const sourceText =
    source === 'gossip'
      ? ', received by gossip'
      : source === 'base page'
        ? ', received as part of a page image'
        : '';
  return `${CELL_STATE_LABELS[recordCellState(view, segment, entry)]}${sourceText}`;
}

/** Describes a record's state in one row of the log table. */
export function describeLogCell(
  view: ClusterView,
  row: LogTableRow,
  entry: RedoRecordHistory,
): string {
  if (row.kind === 'segment') return describeRecordOnSegment(view, row.segment, entry);
  return entry.sentUs === null ? 'waiting in a batch' : 'sent';
}
