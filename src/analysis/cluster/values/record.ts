/** Finds the followed row in the log and on the wires. */

import { min } from 'd3-array';
import type { AuroraMessage } from '../../../sim/aurora/aurora-event.ts';
import { isRecordAnnulled, recordState } from '../../../sim/aurora/view/record-state.ts';
import type { Lsn } from '../../../sim/database/ids.ts';
import {
  type RowAddress,
  type RowValue,
  valueInPage,
  valueInRecord,
} from '../../requests/row/row-value.ts';
import type { Context } from '../context.ts';
import type { RowModel, ValueRecord } from '../value-model.ts';
import { keepsRecord } from './history.ts';
import { rowName } from './request.ts';

const ROLES = { undo: 'undo', data: 'row', commit: 'commit', clr: 'rollback' } as const;

const rolesOf = ({ write, hides }: Context): readonly string[] =>
  write && !hides('write parts') ? write.logged.map(({ kind }) => ROLES[kind]) : [];

/** Returns the write's own record or, for a read, the latest record of the row that it can see. */
export function deriveValueRecord(context: Context, vdl: Lsn): ValueRecord | null {
  const { view, request, options, history } = context;
  const { row, change, read } = request;
  const at = (lsn: Lsn) => ({
    lsn,
    isDurable: lsn <= vdl && !isRecordAnnulled(view, lsn),
    staysInLog: keepsRecord(context),
  });
  if (change) {
    const isPinned = options.follows === 'write' || options.follows === 'read';
    return { ...at(change.lsn), value: change.after, isPinned, roles: rolesOf(context) };
  }
  if (!row || !read) return null;
  const { records, issuedUs } = history();
  for (const record of records.toReversed()) {
    const value = valueInRecord(record, row);
    if (value !== undefined && (issuedUs.get(record.lsn) ?? 0) <= read.sinceUs)
      return { ...at(record.lsn), value, isPinned: false, roles: [] };
  }
  return null;
}

function valueInMessage(message: AuroraMessage, row: RowAddress, followed: ValueRecord | null) {
  if (message.type === 'PAGE')
    return message.page.no === row.page ? valueInPage(message.page, row) : undefined;
  if (message.type !== 'WRITE' && message.type !== 'STREAM' && message.type !== 'GOSSIP_FILL')
    return undefined;
  const record = message.records.find(({ lsn }) => lsn === followed?.lsn);
  // The record names the page that had the row before any split.
  return record && valueInRecord(record, { ...row, page: record.page });
}

/** Gossip also resends the records beyond a gap, but those are not what its receiver is missing. */
const hasRecord = ({ view, group }: Context, id: string, record: ValueRecord | null): boolean =>
  record !== null &&
  group.segments.some((each) => each.id === id && recordState(view, each, record.lsn).isStored);

/** Returns the first message to each waiting replica whose VDL covers the record. */
function durableNotices({ view, inspect }: Context, { lsn }: ValueRecord): readonly number[] {
  const notices = inspect(({ pending }) => pending).filter(
    ({ message }) => message.type === 'STREAM' && message.vdl >= lsn,
  );
  return view.instances
    .filter(({ readPoint }) => readPoint < lsn)
    .flatMap(({ id }) => min(notices, ({ to, order }) => (to === id ? order : null)) ?? []);
}

export function deriveRow(context: Context, record: ValueRecord | null): RowModel | null {
  const { request, write, inspect } = context;
  const { row, read } = request;
  const statement = (read ?? write)?.statement ?? context.options.upcoming;
  if (!row || !(statement || request.change)) return null;
  const carried: Record<number, RowValue> = {};
  for (const { order, message, to } of inspect(({ pending }) => pending)) {
    if (message.type === 'GOSSIP_FILL' && hasRecord(context, to, record)) continue;
    const value = valueInMessage(message, row, record);
    if (value !== undefined) carried[order] = value;
  }
  return {
    name: rowName(statement, row),
    page: row.page,
    isOneOfMany: context.hasManyRows,
    carried,
    durableNotices: record ? durableNotices(context, record) : [],
  };
}
