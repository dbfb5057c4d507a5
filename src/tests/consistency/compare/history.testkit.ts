/**
 * Works out the roles, the outages and the replicas' progress from the messages and notes of two separate
 * simulations. It never reads their state, and shares no code with the account.
 */
import {
  comparedInterventions,
  createComparedTimeline,
} from '../../../scenario/compare/fair-faults.ts';
import { createWorld } from '../../../scenario/open.ts';
import type { Run } from '../../../scenario/run.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { isConsoleSession } from '../../../sim/database/statements/connections.ts';
import { endOfInstant, type Position } from '../../../sim/engine/time.ts';
import type { BaselineIntervention } from '../../../sim/mysql/act.ts';
import type { BaselineEvent } from '../../../sim/mysql/baseline-event.ts';
import { MysqlLedger } from './ledger.testkit.ts';

export type Fact = readonly [kind: string, of: string, said: unknown, actual: unknown];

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
  readonly down = new Set<string>();
  restoredUs = 0;
  /** When an instance began to restart as the writer, or to recover. */
  readonly steps: [us: number, step: 'creating' | 'restarting' | 'recovery'][] = [];
  /** When a client was told of each commit. */
  readonly confirmedUs: number[] = [];
  readonly #unconfirmed = new Set<number | null>();
  /** Each session's latest reply. */
  readonly replies = new Map<number | null, [us: number, problem: string | null]>();

  constructor(writer: string) {
    this.writers = [[0, writer]];
  }

  deliver({ envelope: { message, to }, timeUs }: AuroraEvent | BaselineEvent): void {
    if (message.type === 'REPLY') this.replies.set(message.session, [timeUs, message.problem]);
    if (message.type === 'REPLY' && this.#unconfirmed.delete(message.session) && !message.problem)
      this.confirmedUs.push(timeUs);
    if (['CRASH', 'STEP_DOWN'].includes(message.type)) this.crashes.push([timeUs, to]);
    if (message.type === 'CRASH') this.down.add(to);
    if (message.type === 'RESTORE' && this.down.delete(to)) this.restoredUs = timeUs;
  }

  commit(us: number, { lsn, session }: { lsn: number; session: number | null }): void {
    if (session !== null) this.#unconfirmed.add(session);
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
  readonly notes: [us: number, note: BaselineEvent['notes'][number]][] = [];
  readonly slow = new Set<string>();
  /** The LSNs of the binlog's entries that have reached the replica since it last crashed. */
  readonly received = new Set<number>();
  #actUs = -1;

  override deliver(event: BaselineEvent): void {
    super.deliver(event);
    const { message, to } = event.envelope;
    if (message.type === 'RESTORE' && event.timeUs !== this.#actUs)
      this.healed.push([event.timeUs, to]);
    if (message.type === 'SILENCE' || message.type === 'TAKE_OVER')
      this.steps.push([event.timeUs, 'restarting']);
    if (message.type === 'BINLOG') for (const { lsn } of message.entries) this.received.add(lsn);
    if (message.type === 'CRASH' && to === 'mysqlC') this.received.clear();
  }

  #readAct({ act }: BaselineIntervention, timeUs: number): void {
    this.#actUs = timeUs;
    if (act.op === 'slow') this.slow[act.on ? 'add' : 'delete'](act.target);
  }

  #readNote(note: BaselineEvent['notes'][number], timeUs: number): void {
    this.notes.push([timeUs, note]);
    if (note.type === 'commit-returned') this.commit(timeUs, note);
    if (note.type === 'recovered') this.writers.push([timeUs, note.instance]);
    if (note.type === 'replica-state') this.states.push([timeUs, note.state]);
    if (note.type === 'replica-applied') this.show(timeUs, 'MySQL', note.lsn - 1, note.lsn);
  }

  read(event: BaselineEvent): void {
    const { envelope, notes, sent, timeUs, accepted } = event;
    if (envelope.type === 'INTERVENTION') this.#readAct(envelope.message.intervention, timeUs);
    if (accepted) this.deliver(event);
    for (const note of notes) this.#readNote(note, timeUs);
    const readsLog = sent.some(
      ({ message }) => message.type === 'READ_VOLUME' && message.what.kind === 'log',
    );
    if (readsLog && envelope.to !== 'mysqlC') this.steps.push([timeUs, 'recovery']);
    // A commit can reach the binlog one group before its client gets the reply.
    const entries = sent.flatMap(({ message }) =>
      message.type === 'BINLOG' ? message.entries : [],
    );
    for (const { lsn } of entries) this.commit(timeUs, { lsn, session: null });
  }
}

class AuroraHistory extends History {
  /** The instances that are on their way to becoming the writer, and the replicas that have opened, since their last crash. */
  readonly recovering = new Set<string>();
  readonly serving = new Set<string>();
  coalescedUs = -1;

  #readNote(note: AuroraEvent['notes'][number], { envelope, timeUs }: AuroraEvent): void {
    if (note.type === 'commit-returned') this.commit(timeUs, note);
    if (note.type === 'volume-opened') this.writers.push([timeUs, envelope.to]);
    if (note.type === 'read-view') this.show(timeUs, note.replica, note.from, note.to);
    if (note.type === 'coalesced' || note.type === 'collected') this.coalescedUs = timeUs;
    if (note.type === 'recovery') this.#readRecovery(note, timeUs);
    if (note.type === 'failover' && note.step === 'launching')
      this.steps.push([timeUs, 'creating']);
    if (note.type === 'instance' && note.state === 'restarting') this.#readRestart(note, timeUs);
  }

  #readRecovery({ instance, phase }: { instance: string; phase: string }, timeUs: number): void {
    this.recovering.add(instance);
    if (phase === 'claiming') this.steps.push([timeUs, 'recovery']);
  }

  #readRestart({ instance, cause }: { instance: string; cause?: string }, timeUs: number): void {
    if (cause === 'demotion') this.crashes.push([timeUs, instance]);
    if (cause === 'promotion') this.recovering.add(instance);
    if (cause === 'promotion' || instance === this.writers.at(-1)![1])
      this.steps.push([timeUs, 'restarting']);
  }

  read(event: AuroraEvent): void {
    const { type, to } = event.envelope;
    if (event.accepted) this.deliver(event);
    if (type === 'ATTACHED') this.serving.add(to);
    if (type === 'CRASH') for (const each of [this.recovering, this.serving]) each.delete(to);
    for (const note of event.notes) this.#readNote(note, event);
  }
}

/**
 * Returns a function that brings both histories up to a position of a run. The position may only move
 * forward, and the run may only change after it.
 */
export function followHistories(first: Run) {
  const [world, { kernel }] = [createWorld(first), createComparedTimeline(first)];
  const [aurora, mysql] = [new AuroraHistory('W'), new MysqlHistory('mysqlA')];
  const ledger = new MysqlLedger();
  return (at: Position, run = first) => {
    world.reschedule(run.interventions);
    kernel.reschedule(comparedInterventions(run));
    while (world.hasEventBy(at)) aurora.read(world.step()!);
    while (kernel.hasEventBy(endOfInstant(at.timeUs))) {
      const event = kernel.step()!;
      mysql.read(event);
      ledger.read(event);
    }
    return { aurora, mysql, ledger, world, kernel, run, at, nowUs: at.timeUs };
  };
}

export type Histories = ReturnType<ReturnType<typeof followHistories>>;
