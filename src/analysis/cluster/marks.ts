/** Decides what a storage node's log shows in each column. */

import {
  isRecordAnnulled,
  recordState,
  segmentsStoring,
} from '../../sim/aurora/view/record-state.ts';
import type { SegmentView } from '../../sim/aurora/view/view.ts';
import type { Lsn } from '../../sim/database/ids.ts';
import { findHostView, isNodeReachable } from '../../status/components/nodes.ts';
import type { Context } from './context.ts';
import { isCatchingUp } from './healing/catch-up.ts';
import type { Column } from './log.ts';
import type { RecordMark } from './model.ts';

const covers = ({ first, last }: { first: Lsn | null; last: Lsn | null }, lsn: Lsn): boolean =>
  first !== null && last !== null && first <= lsn && lsn <= last;

/** Returns the mark of a record that the segment should get, but does not have on disk. */
function absentMark(context: Context, segment: SegmentView, lsn: Lsn, vdl: Lsn): RecordMark {
  const { view, history, write } = context;
  const host = findHostView(view, segment.host);
  const isQueued =
    host !== undefined &&
    host.diskQueue > 0 &&
    history().received.some((note) => note.segment === segment.id && covers(note, lsn));
  if (isQueued) return 'queued';
  const wasDropped = write?.losses?.missing.some(
    (drop) => drop.segment === segment.id && covers(drop, lsn),
  );
  if (segment.highest > lsn || wasDropped) return 'missing';
  const isOnItsWay = view.flights.some(
    (flight) => flight.to === segment.id && flight.kind === 'redo' && covers(flight, lsn),
  );
  // A restarted segment has missed every record that a peer stores, even one above `vdl`.
  const wasMissed =
    isCatchingUp(context, segment.id) && segmentsStoring(view, context.group, lsn).length > 0;
  return (lsn <= vdl || wasMissed) && !isOnItsWay && host && isNodeReachable(host)
    ? 'missing'
    : 'none';
}

/**
 * Returns `truncated` if the segment stored this annulled record before it truncated its log. `scl`
 * cannot tell, because it skips annulled LSNs, so this searches the `stored` notes. A note whose
 * `last` is not annulled is from after the recovery, and only spans the annulled range.
 */
function truncatedMark(
  { view, history }: Context,
  { id, group }: SegmentView,
  lsn: Lsn,
): RecordMark {
  const wasStored = history().stored.some(
    (note) => note.segment === id && covers(note, lsn) && isRecordAnnulled(view, note.last, group),
  );
  return wasStored ? 'truncated' : 'none';
}

/** True if `lsn` is in `write.records` or, when a recovery is followed, above `oldWriter.vdl`. */
function isFollowed({ options: { follows }, write, attempt, request }: Context, lsn: Lsn): boolean {
  if (follows === 'recovery' && lsn > (attempt()?.oldWriter.vdl ?? lsn)) return true;
  const isOtherRead = (follows === 'read' || request.read !== null) && !request.change;
  return !isOtherRead && (write?.records.includes(lsn) ?? false);
}

export function recordMark(
  context: Context,
  segment: SegmentView,
  { lsn }: Pick<Column, 'lsn'>,
  vdl: Lsn,
): RecordMark {
  const state = recordState(context.view, segment, lsn, vdl);
  if (state.isTruncated) return truncatedMark(context, segment, lsn);
  if (state.isAnnulled) return state.isStored ? 'annulled' : 'none';
  if (!state.isStored) return absentMark(context, segment, lsn, vdl);
  if (state.isBeyondGap) return 'beyond gap';
  if (!state.isDurable) return 'pending';
  if (lsn <= segment.floor) return 'collected';
  return isFollowed(context, lsn) ? 'durable' : 'earlier';
}

/** Under load, a column stands for a range of LSNs, and its mark sums up all of a node's segments. */
function rangeMark(
  { lsnsPerColumn }: Context,
  segments: readonly SegmentView[],
  { lsn, isAnnulled }: Column,
  vdl: Lsn,
): RecordMark {
  const after = lsn - lsnsPerColumn;
  if (isAnnulled || !segments.some(({ highest }) => highest > after)) return 'none';
  if (segments.every(({ scl }) => scl <= after)) return 'beyond gap';
  if (lsn > vdl) return 'pending';
  return segments.every(({ floor }) => lsn <= floor) ? 'collected' : 'earlier';
}

/** `segments` are those of one node, and `vdl` is the LSN up to which the volume is durable. */
export const deriveMarks = (
  context: Context,
  segments: readonly SegmentView[],
  columns: readonly Column[],
  vdl: Lsn,
): readonly RecordMark[] =>
  columns.map((column) => {
    if (column.group === null) return rangeMark(context, segments, column, vdl);
    if (column.group !== context.group.id && context.hides('other groups')) return 'none';
    const segment = segments.find(({ group }) => group === column.group);
    return segment ? recordMark(context, segment, column, vdl) : 'none';
  });
