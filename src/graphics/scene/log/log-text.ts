import { min } from 'd3-array';
import type { RedoRecordHistory } from '../../../analysis/log/log-history.ts';
import { describeBlockingRecord, describeHeldVdl } from '../../../analysis/wording/lsns.ts';
import { describeMergedReplies } from '../../../analysis/wording/recovery-lsns.ts';
import { recordState } from '../../../sim/aurora/view/record-state.ts';
import { findRecoveringInstance } from '../../../status/components/nodes.ts';
import { capitalize, formatCount, plural, spellCount } from '../../../text/format.ts';

import { formatLsnRangeWithCount } from '../drawing/quantity-text.ts';
import type { LogLayout } from './log-layout.ts';
import { describeRecordOnSegment } from './rows.ts';

/**
 * Returns the log view's headline: the VDL, and the record that holds it back or else how many
 * segments are complete up to it. After a recovery that merged its replies, it explains that.
 */
export function describeDurableLsn(
  { durable, groups, view, options }: LogLayout,
  entries: readonly RedoRecordHistory[],
): string {
  if (groups.length === 0) return `PG ${options.group} does not exist yet.`;
  if (durable === null) {
    const id = findRecoveringInstance(view)?.id;
    if (!id) return 'Only the writer knew the VDL, so the next writer must compute it again.';
    return `${id === 'W' ? 'The writer' : id} is asking the storage nodes for their SCLs to find the VDL.`;
  }
  const blocking = describeBlockingRecord(view);
  if (blocking) return `${blocking}. ${describeHeldVdl(view)}`;
  const merge = entries.findLast(({ lsn, annulled }) => lsn <= durable.lsn && !annulled)?.merge;
  if (merge) return describeMergedReplies(merge);
  const count = min(durable.completeSegments, ({ length }) => length) ?? 0;
  const allEqual = durable.completeSegments.every(({ length }) => length === count);
  const segments = capitalize(`${allEqual ? '' : 'at least '}${spellCount(count, 'node')}`);
  const groupSuffix = groups.length === 1 ? ` of PG ${groups[0]?.id}` : ' of each PG';
  const subject = view.groups.length === 1 ? segments : segments + groupSuffix;
  return `The durable LSN (VDL) is ${durable.lsn}. ${subject} ${plural(count, 'is', 'are')} complete up to it.`;
}

/** Describes a record: how many segments store it, and whether it is durable. */
export function describeRecord(entry: RedoRecordHistory, { view }: LogLayout): string {
  const { lsn, group, page, cpl, volumeDurableUs, durableUs, annulled } = entry;
  const prefix = `Redo record ${lsn}, PG ${group}, page ${page}${cpl ? ', end of its mini-transaction' : ''}`;
  if (annulled) return `${prefix}: annulled by crash recovery.`;
  const segments = view.groups[group]?.segments ?? [];
  const holders = segments.filter((segment) => recordState(view, segment, entry.lsn).isStored);
  const durable =
    volumeDurableUs !== null
      ? 'durable'
      : durableUs !== null
        ? 'waiting for earlier records to become durable'
        : 'not durable yet';
  return `${prefix}: stored on ${holders.length} of ${segments.length} nodes, ${durable}.`;
}

/** Describes the cell under the keyboard cursor. */
export function describeLogCursor(layout: LogLayout, row: number, column: number): string {
  const current = layout.columns[column];
  if (current === undefined) return '';
  if (current.kind === 'others')
    return `${formatCount(current.count, 'redo record')} of other protection groups, LSN ${formatLsnRangeWithCount(current.first, current.last, 1)}`;
  if (current.kind === 'cancelled')
    return `LSNs ${current.first} to ${current.last} were annulled by crash recovery`;
  const { entry } = current;
  const segment = layout.tracks[row]?.segmentOf(entry.group);
  const segmentText =
    segment &&
    `LSN ${entry.lsn} on ${segment.host}: ${describeRecordOnSegment(layout.view, segment, entry)}. `;
  return `${segmentText ?? ''}${describeRecord(entry, layout)}`;
}
