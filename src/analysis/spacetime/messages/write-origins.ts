import type { NoteOf } from '../../../sim/aurora/notes/notes.ts';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import type { Lsn, SessionId, TxnId } from '../../../sim/database/ids.ts';
import { isConsoleSession } from '../../../sim/database/statements/connections.ts';
import { rowChangeOf } from '../../requests/row/row-change.ts';
import type { WriteOrigin } from './message.ts';

const MAX_RECORDS = 4_000;

interface Transaction {
  readonly txn: TxnId;
  readonly session: SessionId | null;
  /** Its records up to its first change of a row. */
  readonly logged: LogRecord[];
}

/** Maps the latest LSNs to their transactions, because an ack carries only LSNs. */
export class WriteOrigins {
  readonly #byLsn = new Map<Lsn, Transaction>();
  readonly #open = new Map<SessionId | null, Transaction>();

  read({ records, session }: NoteOf<'mtr-closed'>): void {
    for (const record of records) if (record.txn !== 0) this.#add(record, session);
    for (const lsn of this.#byLsn.keys()) {
      if (this.#byLsn.size <= MAX_RECORDS) break;
      this.#byLsn.delete(lsn);
    }
  }

  #add(record: LogRecord, session: SessionId | null): void {
    const { txn, lsn, kind, delta } = record;
    const open = this.#open.get(session);
    const own = open?.txn === txn ? open : { txn, session, logged: [] };
    const isAboutRow = delta.kind === 'append-undo' || delta.kind === 'put-row';
    if (isAboutRow && own.logged.at(-1)?.delta.kind !== 'put-row') own.logged.push(record);
    this.#byLsn.set(lsn, own);
    if (kind === 'commit') this.#open.delete(session);
    else this.#open.set(session, own);
  }

  txnOf(lsn: Lsn): TxnId | undefined {
    return this.#byLsn.get(lsn)?.txn;
  }

  originOf(lsn: Lsn): WriteOrigin | undefined {
    const own = this.#byLsn.get(lsn);
    return (
      own && {
        session: own.session,
        owner: ownerOf(own.session),
        value: rowChangeOf(own)?.after ?? null,
      }
    );
  }
}

export const ownerOf = (session: SessionId | null): string =>
  session === null ? 'this' : isConsoleSession(session) ? 'your' : 'the app’s';
