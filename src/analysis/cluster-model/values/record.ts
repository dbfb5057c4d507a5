/** Finds the followed row in the log and on the wires. */

import type { AuroraMessage } from '../../../sim/aurora/aurora-event.ts';
import { recordState } from '../../../sim/aurora/view/record-state.ts';
import { isConsoleSession } from '../../../sim/database/statements/connections.ts';
import {
  type RowAddress,
  type RowValue,
  valueInPage,
  valueInRecord,
} from '../../history/row/row-value.ts';
import type { Context } from '../context.ts';
import type { RowModel, ValueRecord } from '../value-model.ts';
import { rowName } from './request.ts';

const ROLES = { undo: 'undo', data: 'row', commit: 'commit', clr: 'rollback' } as const;

/** Returns the write's own record or, for a read, the latest record of the row that it can see. */
export function deriveValueRecord(context: Context): ValueRecord | null {
  const { request, write, options, history } = context;
  const { row, change, read } = request;
  if (write && change) {
    const name = isConsoleSession(write.session) ? 'your write' : 'one write';
    const records = write.logged.map(({ lsn, kind }) => ({ lsn, role: ROLES[kind] }));
    const isPinned = options.follows === 'write' || options.follows === 'read';
    return {
      lsn: change.lsn,
      value: change.after,
      isPinned,
      write: context.hides('write parts') ? null : { name, records },
    };
  }
  if (!row || !read) return null;
  const { records, issuedUs } = history();
  for (const record of records.toReversed()) {
    const value = valueInRecord(record, row);
    if (value !== undefined && (issuedUs.get(record.lsn) ?? 0) <= read.sinceUs)
      return { lsn: record.lsn, value, isPinned: false, write: null };
  }
  return null;
}

function valueInMessage(message: AuroraMessage, row: RowAddress, followed: ValueRecord | null) {
  if (message.type === 'PAGE')
    return message.page.no === row.page ? valueInPage(message.page, row) : undefined;
  if (message.type !== 'WRITE' && message.type !== 'STREAM' && message.type !== 'GOSSIP_FILL')
    return undefined;
  const record = message.records.find(({ lsn }) => lsn === followed?.lsn);
  return record && valueInRecord(record, row);
}

/** Gossip also resends the records beyond a gap, but those are not what its receiver is missing. */
const hasRecord = ({ view, group }: Context, id: string, record: ValueRecord | null): boolean =>
  record !== null &&
  group.segments.some((each) => each.id === id && recordState(view, each, record.lsn).isStored);

export function deriveRow(context: Context, record: ValueRecord | null): RowModel | null {
  const { request, write, inspect } = context;
  const { row, read } = request;
  const statement = (read ?? write)?.statement;
  if (!row || !statement) return null;
  const carried: Record<number, RowValue> = {};
  for (const { order, message, to } of inspect(({ pending }) => pending)) {
    if (message.type === 'GOSSIP_FILL' && hasRecord(context, to, record)) continue;
    const value = valueInMessage(message, row, record);
    if (value !== undefined) carried[order] = value;
  }
  return { name: rowName(statement, row), page: row.page, carried };
}
