/**
 * Works out the roles, the outages and the replicas' progress from the messages and notes of two separate
 * simulations. It never reads their state, and shares no code with the account.
 */
import { createComparedTimeline } from '../../../scenario/comparison/fair-faults.ts';
import { createWorld } from '../../../scenario/open.ts';
import type { Run } from '../../../scenario/run.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { isConsoleSession } from '../../../sim/database/statements/connections.ts';
import { endOfInstant } from '../../../sim/engine/time.ts';
import type { BaselineEvent } from '../../../sim/mysql/baseline-event.ts';

interface Commit {
  readonly lsn: number;
  readonly us: number;
  isWord: boolean;
  /** When each replica could first show it. */
  readonly shownUs: Map<string, number>;
}

class History {
  readonly commits: Commit[] = [];
  /** The instance that last opened as the writer or the primary, from each of these times on. */
  readonly writers: [us: number, id: string][];
  readonly crashes: [us: number, id: string][] = [];

  constructor(writer: string) {
    this.writers = [[0, writer]];
  }

  commit(us: number, { lsn, session }: { lsn: number; session: number | null }): void {
    const isWord = session !== null && isConsoleSession(session);
    const known =
      lsn <= (this.commits.at(-1)?.lsn ?? 0) && this.commits.findLast((each) => each.lsn === lsn);
    if (known) known.isWord ||= isWord;
    else this.commits.push({ lsn, us, isWord, shownUs: new Map() });
  }

  show(us: number, replica: string, fromLsn: number, toLsn: number): void {
    for (let k = this.commits.length - 1; k >= 0 && this.commits[k]!.lsn > fromLsn; k--) {
      const { lsn, shownUs } = this.commits[k]!;
      if (lsn <= toLsn && !shownUs.has(replica)) shownUs.set(replica, us);
    }
  }

  /** Returns the open writer just before a time, or null during a failover. */
  writerAt(us: number): string | null {
    const [openedUs, id] = this.writers.findLast(([each]) => each < us)!;
    const isDead = this.crashes.some(([at, dead]) => dead === id && openedUs <= at && at < us);
    return isDead ? null : id;
  }
}

class MysqlHistory extends History {
  /** When the machines came up that no act restarted. */
  readonly healed: [us: number, id: string][] = [];
  readonly states: [us: number, state: string][] = [];
  readonly down = new Set<string>();
  #actUs = -1;

  #deliver(type: string, to: string, timeUs: number): void {
    if (type === 'CRASH' || type === 'STEP_DOWN') this.crashes.push([timeUs, to]);
    if (type === 'CRASH') this.down.add(to);
    if (type === 'RESTORE') this.down.delete(to);
    if (type === 'RESTORE' && timeUs !== this.#actUs) this.healed.push([timeUs, to]);
  }

  #readNote(note: BaselineEvent['notes'][number], timeUs: number): void {
    if (note.type === 'commit-returned') this.commit(timeUs, note);
    if (note.type === 'recovered') this.writers.push([timeUs, note.instance]);
    if (note.type === 'replica-state') this.states.push([timeUs, note.state]);
    if (note.type === 'replica-applied') this.show(timeUs, 'MySQL', note.lsn - 1, note.lsn);
  }

  read({ envelope: { type, to }, notes, sent, timeUs, accepted }: BaselineEvent): void {
    if (type === 'INTERVENTION') this.#actUs = timeUs;
    if (accepted) this.#deliver(type, to, timeUs);
    for (const note of notes) this.#readNote(note, timeUs);
    // A commit can reach the binlog one group before its client gets the reply.
    const entries = sent.flatMap(({ message }) =>
      message.type === 'BINLOG' ? message.entries : [],
    );
    for (const { lsn } of entries) this.commit(timeUs, { lsn, session: null });
  }
}

function readAurora(history: History, { envelope, notes, timeUs, accepted }: AuroraEvent): void {
  if (accepted && envelope.type === 'CRASH') history.crashes.push([timeUs, envelope.to]);
  for (const note of notes) {
    if (note.type === 'commit-returned') history.commit(timeUs, note);
    if (note.type === 'volume-opened') history.writers.push([timeUs, envelope.to]);
    if (note.type === 'read-view') history.show(timeUs, note.replica, note.from, note.to);
  }
}

/** Returns a function that brings both histories up to a time, which may only move forward. */
export function followHistories(run: Run) {
  const [world, { kernel }] = [createWorld(run), createComparedTimeline(run)];
  const [aurora, mysql] = [new History('W'), new MysqlHistory('mysqlA')];
  return (us: number) => {
    while (world.hasEventBy(endOfInstant(us))) readAurora(aurora, world.step()!);
    while (kernel.hasEventBy(endOfInstant(us))) mysql.read(kernel.step()!);
    return { aurora, mysql, nowUs: us };
  };
}

export type Histories = ReturnType<ReturnType<typeof followHistories>>;
