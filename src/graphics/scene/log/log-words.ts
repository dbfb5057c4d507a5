import { min } from 'd3-array';
import type { RedoRecordHistory } from '../../../analysis/history/log-history.ts';
import { findRecoveringInstance } from '../../../status/components/machines.ts';
import { capitalize, formatCount, plural, spellCount } from '../../../text/format.ts';

import { rangeText } from '../drawing/amount-words.ts';
import type { LogPlan } from './plan.ts';
import { cellStateOf, describeRecordOnSegment } from './rows.ts';

/** What the log says first: how far it is safe, and who has all of that. */
export function describeDurableLsn({ safe, groups, view, options }: LogPlan): string {
  if (groups.length === 0) return `PG ${options.group} does not exist yet.`;
  if (safe === null) {
    const id = findRecoveringInstance(view)?.id;
    return `${id === 'W' ? 'The writer' : id} is asking the segments for their SCLs to find the VDL.`;
  }
  const count = min(safe.completeSegments, ({ length }) => length) ?? 0;
  const isAlike = safe.completeSegments.every(({ length }) => length === count);
  const segments = capitalize(`${isAlike ? '' : 'at least '}${spellCount(count, 'segment')}`);
  const which = groups.length === 1 ? ` of PG ${groups[0]?.id}` : ' of each PG';
  const subject = view.groups.length === 1 ? segments : segments + which;
  return `The durable LSN (VDL) is ${safe.lsn}. ${subject} ${plural(count, 'is', 'are')} complete up to it.`;
}

/** A record and who has it, in a sentence. */
export function describeRecord(entry: RedoRecordHistory, { view }: LogPlan): string {
  const { lsn, group, page, cpl, volumeDurableUs, durableUs, annulled } = entry;
  const of = `Redo record ${lsn}, PG ${group}, page ${page}${cpl ? ', end of its mini-transaction' : ''}`;
  if (annulled) return `${of}: truncated by crash recovery.`;
  const segments = view.groups[group]?.segments ?? [];
  const has = segments.filter((segment) =>
    ['stored', 'acknowledged'].includes(cellStateOf(segment, entry)),
  );
  const durable =
    volumeDurableUs !== null
      ? 'durable'
      : durableUs !== null
        ? 'waiting for earlier records to become durable'
        : 'not durable yet';
  return `${of}: stored on ${has.length} of ${segments.length} segments, ${durable}.`;
}

/** What stands under the cursor, in words. */
export function describeLogCursor(plan: LogPlan, row: number, column: number): string {
  const at = plan.columns[column];
  if (at === undefined) return '';
  if (at.kind === 'others')
    return `${formatCount(at.count, 'redo record')} of other protection groups, LSN ${rangeText(at.first, at.last, 1)}`;
  if (at.kind === 'cancelled')
    return `LSNs ${at.first} to ${at.last} were truncated by crash recovery`;
  const { entry } = at;
  const segment = plan.rulers[row]?.segmentOf(entry.group);
  const here =
    segment && `LSN ${entry.lsn} on ${segment.host}: ${describeRecordOnSegment(segment, entry)}. `;
  return `${here ?? ''}${describeRecord(entry, plan)}`;
}
