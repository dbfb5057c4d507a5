import { isDeepStrictEqual } from 'node:util';
import type { Key, Lsn, TxnId, Value } from '../../database/ids.ts';
import { get } from '../../database/sorted-map.ts';
import type { Statement } from '../../database/statements/statement.ts';
import type { AuroraEvent } from '../aurora-event.ts';
import type { QueryMessage, QueryReply } from '../messages/messages.ts';
import type { LogRecord } from '../volume/record.ts';
import { INITIAL_WRITER_ID } from '../volume/topology.ts';
import type { TestCluster } from './test-cluster.testkit.ts';

type Values = readonly Value[];
type Select = Extract<Statement, { readonly kind: 'select' }>;

/** A SELECT in progress and the LSN of its read view. */
interface PendingSelect {
  readonly select: Select;
  readonly view: Lsn;
  readonly checkedInReusedView: boolean;
}

/**
 * Checks snapshot isolation: a SELECT on `orders` must return the rows of exactly the transactions
 * that committed at or below its read view. The expected rows are derived from the redo records
 * alone, independently of pages and undo.
 */
export class SnapshotReadChecker {
  readonly testCluster: TestCluster;
  checked = 0;
  /** How many of the checked SELECTs reused an earlier read view of their session. */
  checkedInReusedView = 0;
  /**
   * The committed versions of each row, in commit LSN order. `values` is null if the row was
   * deleted.
   */
  readonly #rows = new Map<Key, { readonly lsn: Lsn; readonly values: Values | null }[]>();
  readonly #uncommitted = new Map<TxnId, Map<Key, Values | null>>();
  readonly #pending = new Map<number, PendingSelect>();
  /** The read view of each session's most recent SELECT. */
  readonly #views = new Map<number, Lsn>();

  constructor(testCluster: TestCluster) {
    this.testCluster = testCluster;
    for (const values of testCluster.config.volume.databases[0]?.tables[0]?.rows ?? []) {
      const [key] = values;
      if (key !== null && key !== undefined) this.#rows.set(key, [{ lsn: 0, values }]);
    }
    testCluster.watch((event) => this.#onEvent(event));
  }

  #onEvent({ envelope, accepted, notes, sent }: AuroraEvent): void {
    for (const note of notes)
      if (note.type === 'mtr-closed') for (const record of note.records) this.#onRecord(record);
    if (envelope.type === 'QUERY' && accepted) this.#onQuery(envelope.to, envelope.message);
    for (const { type, message } of sent) if (type === 'REPLY') this.#onReply(message);
  }

  #onRecord({ lsn, txn, kind, delta }: LogRecord): void {
    if (txn === 0) return;
    const changes = this.#uncommitted.get(txn) ?? new Map<Key, Values | null>();
    this.#uncommitted.set(txn, changes);
    if (delta.kind === 'put-row') {
      const { key, deleted, values } = delta.row;
      changes.set(key, deleted ? null : values);
    } else if (delta.kind === 'remove-row') changes.set(delta.key, null);
    if (kind === 'commit')
      for (const [key, values] of changes) this.#versions(key).push({ lsn, values });
    if (delta.kind === 'end') this.#uncommitted.delete(txn);
  }

  #versions(key: Key) {
    const versions = this.#rows.get(key) ?? [];
    this.#rows.set(key, versions);
    return versions;
  }

  #onQuery(instance: string, { session, statement }: QueryMessage): void {
    if (statement.kind !== 'select') return;
    const view =
      instance === INITIAL_WRITER_ID
        ? this.#viewAtWriter(session)
        : this.#viewAtReplica(instance, session);
    const checkedInReusedView = view !== null && this.#views.get(session) === view;
    if (view === null) return;
    this.#pending.set(session, { select: statement, view, checkedInReusedView });
    this.#views.set(session, view);
  }

  /**
   * Returns the session's read view, or null to skip the check. A transaction that has written also
   * sees its own uncommitted changes, so it is not checked.
   */
  #viewAtWriter(id: number): Lsn | null {
    const { db, volume } = this.testCluster.writer;
    const session = get(db.sessions, id);
    if (session === undefined || session.txn?.id) return null;
    return session.txn?.view ?? volume.vdl;
  }

  #viewAtReplica(instance: string, id: number): Lsn | null {
    return this.testCluster.replica(instance).sessions.find((each) => each.id === id)?.view ?? null;
  }

  #onReply({ session, result }: QueryReply): void {
    if (session === null) return;
    const pending = this.#pending.get(session);
    this.#pending.delete(session);
    if (pending === undefined || result?.kind !== 'rows') return;
    const expected = this.#expectedRows(pending);
    this.checked++;
    if (pending.checkedInReusedView) this.checkedInReusedView++;
    if (isDeepStrictEqual(result.rows, expected)) return;
    const text = `${JSON.stringify(result.rows)}, not ${JSON.stringify(expected)}`;
    throw new Error(`I21: session ${session} at ${pending.view} sees ${text}`);
  }

  #expectedRows({ select, view }: PendingSelect): readonly Values[] {
    const inOrder = [...this.#rows].toSorted(([a], [b]) => Number(a) - Number(b));
    return inOrder.flatMap(([key, versions]) => {
      const values = versions.findLast(({ lsn }) => lsn <= view)?.values ?? null;
      return values !== null && matchesWhere(Number(key), select) ? [values] : [];
    });
  }
}

const matchesWhere = (key: number, { where }: Select): boolean =>
  where.every((condition) => {
    if (!('value' in condition)) return true;
    const { is, value } = condition;
    if (is === '>=') return key >= Number(value);
    return is === '<=' ? key <= Number(value) : key === value;
  });
