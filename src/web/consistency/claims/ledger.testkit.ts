import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { QueryMessage, QueryReply } from '../../../sim/aurora/messages/messages.ts';
import { getControlPlane, type World } from '../../../sim/aurora/view/view-actors.ts';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { groupIds, trueCounts } from './run-copy.testkit.ts';

interface Write {
  readonly statement: Statement;
  readonly sinceUs: Micros;
  readonly key: unknown;
  /** Undefined for a deleted row. */
  readonly item: unknown;
}

/** Every statement of the sweep changes at most one row. */
function changeOf(statement: Statement): readonly unknown[] {
  if (statement.kind === 'insert') return statement.rows[0] ?? [];
  if (statement.kind !== 'update' && statement.kind !== 'delete') return [];
  const [where] = statement.where;
  const set = statement.kind === 'update' ? statement.set[0] : undefined;
  return [where, set].map((each) => (each && 'value' in each ? each.value : undefined));
}

/** The sweep's own record of a run: what clients were promised, and how many copies there were. */
export class Ledger {
  readonly #waiting = new Map<number | null, Write>();
  readonly #unconfirmed = new Set<Write>();
  readonly #lastConfirmed = new Map<unknown, Write>();
  /** The redo of each writer's open transactions. */
  readonly #redo = new Map<string, Set<LogRecord>>();
  readonly #confirmedRedo: LogRecord[] = [];
  readonly #copyCounts = new Set<string>();
  /** True from a write that lost its connection until the next commit. */
  hasFailedWrite = false;
  lastCommitUs = 0;

  read({ sent, envelope, notes, timeUs }: AuroraEvent, world: World): void {
    if (envelope.message.type === 'REPLY' && !envelope.lost)
      this.#onAnswered(envelope.message, timeUs);
    for (const each of sent) this.#onSent(each);
    if (notes.some(({ type }) => type === 'range-recorded')) this.#redo.clear();
    if (
      envelope.from === 'outside' ||
      notes.some(({ type }) => /segment-state|member|hydrat|recover/.test(type))
    )
      this.countCopies(world);
  }

  #onSent({ message, from, sentUs }: AuroraEvent['envelope']): void {
    if (message.type === 'QUERY') this.#onQuery(message, sentUs);
    if (message.type === 'REPLY' && message.commit) this.#onCommit(message, from);
    if (message.type === 'WRITE')
      for (const record of message.records) this.#redoOf(from, record.txn).add(record);
  }

  #redoOf(writer: string, txn: number | null | undefined): Set<LogRecord> {
    const records = this.#redo.get(`${writer} ${txn}`) ?? new Set();
    this.#redo.set(`${writer} ${txn}`, records);
    return records;
  }

  #onQuery({ session, statement }: QueryMessage, sinceUs: Micros): void {
    if (statement.kind === 'select') this.#waiting.delete(session);
    if (statement.kind === 'select' || this.#waiting.get(session)?.statement === statement) return;
    const [key, item] = changeOf(statement);
    const write = { statement, sinceUs, key, item };
    this.#waiting.set(session, write);
    this.#unconfirmed.add(write);
  }

  #onCommit({ session, commit }: QueryReply, writer: string): void {
    this.#confirmedRedo.push(...this.#redoOf(writer, commit?.txn));
    const write = this.#waiting.get(session);
    if (write?.key === undefined) return;
    this.#unconfirmed.delete(write);
    this.#lastConfirmed.set(write.key, write);
  }

  #onAnswered({ session, refused, lost, commit }: QueryReply, atUs: Micros): void {
    if (commit) this.lastCommitUs = atUs;
    if (commit) this.hasFailedWrite = false;
    if (lost && this.#waiting.has(session)) this.hasFailedWrite = true;
    if (!refused) this.#waiting.delete(session);
  }

  countCopies(world: World): void {
    for (const group of groupIds(world))
      for (const count of trueCounts(world, group)) this.#copyCounts.add(`${group} ${count}`);
  }

  onceHad = (group: number, count: number): boolean => this.#copyCounts.has(`${group} ${count}`);

  /** Returns how long the oldest unanswered write has waited. */
  longestWaitUs(nowUs: Micros): Micros {
    return Math.max(0, ...[...this.#waiting.values()].map(({ sinceUs }) => nowUs - sinceUs));
  }

  /** True if each row has its last confirmed value, or that of an unconfirmed or `later` write. */
  matches(rows: readonly (readonly unknown[])[], later: readonly Statement[]): boolean {
    const others = [
      ...this.#unconfirmed,
      ...later.map(changeOf).map(([key, item]) => ({ key, item })),
    ];
    const items = new Map(rows.map(([key, item]) => [key, item]));
    return [...this.#lastConfirmed].every(([key, last]) =>
      [last, ...others].some((write) => write.key === key && write.item === items.get(key)),
    );
  }

  /** True if a recovery cut confirmed redo from the log. A later write can hide that from a read. */
  isTruncatedIn(world: World): boolean {
    const { ranges, groupTails } = getControlPlane(world).context;
    return ranges.some(({ upTo }, k) =>
      this.#confirmedRedo.some(
        ({ lsn, group }) => lsn <= upTo && lsn > (groupTails[k]?.[group] ?? 0),
      ),
    );
  }
}
