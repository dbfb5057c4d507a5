import type { RedoRecordHistory } from '../../../analysis/log/log-history.ts';
import type { LogCopies } from '../../../analysis/log/model.ts';
import { recordState } from '../../../sim/aurora/view/record-state.ts';
import type { ClusterView, SegmentView } from '../../../sim/aurora/view/view.ts';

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
  if (isStored)
    return isAcked || entry.acks.some((ack) => ack.segment === segment.id)
      ? 'acknowledged'
      : 'stored';
  if (entry.sentUs === null) return 'unsent';
  return segment.highest > lsn ? 'gap' : 'sent';
}

const CELL_STATE_LABELS: Readonly<Record<RecordCellState, string>> = {
  'other-group': 'in another group',
  annulled: 'annulled by crash recovery',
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
  { view, stateOf }: LogCopies,
  segment: SegmentView,
  entry: RedoRecordHistory,
): string {
  const cell = recordCellState(view, segment, entry);
  const state = cell === 'other-group' ? null : stateOf(segment, entry);
  if (state === 'lost') return 'lost with the disk';
  if (state === 'missed' && cell === 'sent') return 'missed';
  const source = entry.stored.get(segment.id)?.via;
  const sourceText =
    source === 'gossip'
      ? ', received by gossip'
      : source === 'base page'
        ? ', received as part of a page image'
        : '';
  return `${CELL_STATE_LABELS[cell]}${sourceText}`;
}
