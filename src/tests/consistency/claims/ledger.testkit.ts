import { min, rollup } from 'd3-array';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { currentMembership } from '../../../sim/aurora/control/repair-state.ts';
import type { QueryMessage, QueryReply } from '../../../sim/aurora/messages/messages.ts';
import { ORDERS_TABLE } from '../../../sim/aurora/script-builders.ts';
import { getControlPlane, getSegment, type World } from '../../../sim/aurora/view/view-actors.ts';
import { membersOf } from '../../../sim/aurora/volume/membership.ts';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { listFaults } from './causes.testkit.ts';
import { groupIds, trueCounts } from './run-copy.testkit.ts';

interface Write {
  readonly statement: Statement;
  readonly sinceUs: Micros;
  readonly key: unknown;
  /** Undefined for a deleted row. */
  readonly item: unknown;
}

/** Every statement of the sweep changes at most one row. A probe reads only the orders. */
function changeOf(statement: Statement): readonly unknown[] {
  if (!('table' in statement) || statement.table?.table !== ORDERS_TABLE.table) return [];
  if (statement.kind === 'insert') return statement.rows[0] ?? [];
  if (statement.kind !== 'update' && statement.kind !== 'delete') return [];
  const [where] = statement.where;
  const set = statement.kind === 'update' ? statement.set[0] : undefined;
  return [where, set].map((each) => (each && 'value' in each ? each.value : undefined));
}

export function isTruncated(world: World, { lsn, group }: LogRecord): boolean {
  const { ranges, groupTails } = getControlPlane(world).context;
  return ranges.some(({ upTo }, k) => lsn <= upTo && lsn > (groupTails[k]?.[group] ?? 0));
}

const isOnDisk = (world: World, { lsn, group }: LogRecord): boolean =>
  membersOf(currentMembership(getControlPlane(world).context.repair, group))
    .map((id) => getSegment(world, id))
    .some(
      ({ state, context: { hydration, scl, aboveGap } }) =>
        state !== 'absent' &&
        !hydration &&
        (lsn <= scl || aboveGap.some((each) => each.lsn === lsn)),
    );

const CHANGES_FAULTS = /^(node|instance|zone|recovery|failover|control)/;

/** The sweep's own record of a run: what clients were promised, and what had failed. */
export class Ledger {
  readonly #waiting = new Map<number | null, Write>();
  readonly #unconfirmed = new Set<Write>();
  readonly #lastConfirmed = new Map<unknown, Write>();
  /** The redo of each writer's open transactions. */
  readonly #redo = new Map<string, Set<LogRecord>>();
  readonly #commits: (readonly LogRecord[])[] = [];
  readonly #sentRedo = new Set<LogRecord>();
  readonly #faults = new Set<string>();
  readonly #copyCounts = new Set<string>();
  /** True from a write that lost its connection until the next commit. */
  hasFailedWrite = false;
  lastCommitUs = 0;

  read({ sent, envelope, notes, timeUs }: AuroraEvent, world: World): void {
    if (envelope.message.type === 'REPLY' && !envelope.lost)
      this.#onAnswered(envelope.message, timeUs);
    for (const each of sent) this.#onSent(each);
    for (const { txn } of notes.filter((note) => note.type === 'commit-returned'))
      this.#commits.push([...this.#redoOf(envelope.to, txn)]);
    if (envelope.from === 'outside' || notes.some(({ type }) => CHANGES_FAULTS.test(type)))
      this.#addFaults(world);
    if (notes.some(({ type }) => type === 'range-recorded')) this.#redo.clear();
    if (
      envelope.from === 'outside' ||
      notes.some(({ type }) => /segment-state|member|hydrat|recover/.test(type))
    )
      this.countCopies(world);
  }

  #onSent({ message, from, sentUs }: AuroraEvent['envelope']): void {
    if (message.type === 'QUERY') this.#onQuery(message, sentUs);
    if (message.type === 'REPLY' && message.commit) this.#onCommit(message);
    if (message.type === 'WRITE')
      for (const record of message.records) {
        this.#redoOf(from, record.txn).add(record);
        this.#sentRedo.add(record);
      }
  }

  #addFaults(world: World): void {
    for (const fault of listFaults(world)) this.#faults.add(fault);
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

  #onCommit({ session }: QueryReply): void {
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

  onceSuffered = (fault: string): boolean => this.#faults.has(fault);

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
    return this.#commits.flat().some((record) => isTruncated(world, record));
  }

  /** Counts the confirmed commits with a record that was cut, or that follows one which no disk has. */
  countLost(world: World): number {
    const gaps = rollup(
      [...this.#sentRedo].filter((each) => !isTruncated(world, each) && !isOnDisk(world, each)),
      (records) => min(records, ({ lsn }) => lsn),
      ({ group }) => group,
    );
    const isLost = (record: LogRecord): boolean =>
      isTruncated(world, record) || record.lsn >= (gaps.get(record.group) ?? Infinity);
    return this.#commits.filter((records) => records.some(isLost)).length;
  }
}
