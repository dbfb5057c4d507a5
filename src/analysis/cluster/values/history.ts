/** Turns a log's records into a history: one mark for each write, and the row's latest values. */
import { max, min } from 'd3-array';
import { pageVersionAt } from '../../../sim/aurora/storage/rebuild-page.ts';
import { isRecordAnnulled } from '../../../sim/aurora/view/record-state.ts';
import type { SegmentView } from '../../../sim/aurora/view/view.ts';
import { getSegment } from '../../../sim/aurora/view/view-actors.ts';
import type { GroupId, LogRecord } from '../../../sim/aurora/volume/record.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import { findHostView, isNodeReachable } from '../../../status/components/nodes.ts';
import { valueInRecord } from '../../requests/row/row-value.ts';
import type { Context } from '../context.ts';

/** A few more than the picture shows, so that the oldest can scroll out of view. */
export const MAX_COLUMNS = 14;
/** A write of one row has an undo record, the row's record and a commit record. */
export const RECORDS_PER_WRITE = 3;

export const marksWrites = ({ hides }: Context): boolean => hides('lsns') && hides('write parts');

export const keepsRecord = ({ options }: Context): boolean => !!(options.follows || options.keeps);

/** Returns the segments whose logs line up. An unreachable one that has missed writes is drawn apart. */
function alignedSegments({ view }: Context, group: GroupId) {
  const segments = view.groups[group]?.segments ?? [];
  const end = max(segments, ({ scl }) => scl) ?? 0;
  return segments.filter(({ host, highest }) => {
    const node = findHostView(view, host);
    return highest >= end || (node && isNodeReachable(node));
  });
}

export const isInEveryLog = (context: Context, group: GroupId, lsn: Lsn): boolean =>
  !isRecordAnnulled(context.view, lsn, group) &&
  alignedSegments(context, group).every(({ scl }) => lsn <= scl);

/** Returns the LSN up to which the followed row's page has absorbed its records on every node in the columns. */
export function absorbedLsn(context: Context): Lsn {
  const { view, request, inspect } = context;
  const page = request.row?.page ?? Infinity;
  const owner = view.groups.find(({ lastPage }) => page <= lastPage);
  const holders = owner ? alignedSegments(context, owner.id) : [];
  const lsnOn = ({ id, kind }: SegmentView) => {
    const segment = inspect((world) => getSegment(world, id).context);
    return kind === 'full'
      ? pageVersionAt(segment, page - segment.firstPage, segment.scl).lsn
      : null;
  };
  return min(holders, lsnOn) ?? 0;
}

/** Returns a record that is older than the recent events, unless every segment has discarded it. */
export function findStoredRecord(
  { view, inspect }: Pick<Context, 'view' | 'inspect'>,
  group: GroupId,
  lsn: Lsn,
) {
  const holder = view.groups[group]?.segments.find(({ floor, scl }) => floor < lsn && lsn <= scl);
  if (!holder) return undefined;
  const { log } = inspect((world) => getSegment(world, holder.id).context);
  const record = log.at(log.firstIndex((each) => each.lsn >= lsn));
  return record?.lsn === lsn ? record : undefined;
}

/** Returns the value that a record gives to the followed row, or undefined if it gives none. */
export const rowValueIn = ({ request: { row } }: Context, record: LogRecord | undefined) =>
  row && record ? valueInRecord(record, row) : undefined;

/**
 * Returns the LSNs of the records that stand for their writes. Each protection group gets its own
 * part of a write, and a rollback is a write of its own.
 */
export function leadingLsns(context: Context, records: readonly LogRecord[]): ReadonlySet<Lsn> {
  const writeOf = ({ txn, group, kind }: LogRecord) => `${txn} ${group} ${kind === 'clr'}`;
  const leaders = records.filter((record) => rowValueIn(context, record) !== undefined);
  const writes = new Set(leaders.map(writeOf));
  for (const record of records) {
    if (record.kind === 'undo' || record.kind === 'commit' || writes.has(writeOf(record))) continue;
    writes.add(writeOf(record));
    leaders.push(record);
  }
  return new Set(leaders.map(({ lsn }) => lsn));
}
