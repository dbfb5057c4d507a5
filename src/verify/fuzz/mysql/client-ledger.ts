/** Records what MySQL's clients were told, and judges each SELECT by that alone. */
import {
  insertOrdersStatement,
  selectAllOrdersStatement,
} from '../../../sim/aurora/script-builders.ts';
import type { SessionId } from '../../../sim/database/ids.ts';
import type { QueryResult, Statement } from '../../../sim/database/statements/statement.ts';
import type { Micros } from '../../../sim/engine/time.ts';

/** The workload's rows have IDs from here up. */
const FIRST_WORKLOAD_ID = 1_000;

export const SELECT_ALL = selectAllOrdersStatement();

export const SELECT_INSERTED: typeof SELECT_ALL = {
  ...SELECT_ALL,
  columns: ['id'],
  where: [{ column: 'id', is: '<', value: FIRST_WORKLOAD_ID }],
};

export interface Answer {
  readonly isFromReplica: boolean;
  readonly session: SessionId;
  readonly statement: Statement;
  readonly result: QueryResult;
  readonly sentUs: Micros;
  readonly atUs: Micros;
}

/** Returns null for anything but an INSERT of the fuzzer's own. */
export function insertedId(statement: Statement): number | null {
  const id = statement.kind === 'insert' ? Number(statement.rows[0]?.[0]) : Infinity;
  return id < FIRST_WORKLOAD_ID ? id : null;
}

export const idsIn = (result: QueryResult): readonly number[] =>
  result.kind === 'rows' ? result.rows.map(([id]) => Number(id)) : [];

export class ClientLedger {
  /** When a client first learned that each row is committed, from its INSERT or from a SELECT. */
  readonly committedUs = new Map<number, Micros>();
  #nextId = 1;

  /** Returns an INSERT of a row that no other statement writes. */
  nextInsert(): Statement {
    return insertOrdersStatement([[this.#nextId++, 'x']]);
  }

  /** Returns the committed rows that an answer of the primary lacks. */
  read({ statement, result, sentUs, atUs, isFromReplica }: Answer): readonly number[] {
    const inserted = insertedId(statement);
    if (inserted === null && statement !== SELECT_INSERTED) return [];
    const ids = inserted === null ? idsIn(result) : [inserted];
    for (const id of ids) if (!this.committedUs.has(id)) this.committedUs.set(id, atUs);
    if (inserted !== null || isFromReplica) return [];
    return [...this.committedUs].flatMap(([id, us]) =>
      us < sentUs && !ids.includes(id) ? id : [],
    );
  }
}
