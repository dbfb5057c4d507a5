/** Looks ahead on copies of MySQL's simulation. */

import { MYSQL_HEALING } from '../../../scenario/compare/counterpart.ts';
import { clientOfSession } from '../../../sim/database/statements/connections.ts';
import { type Micros, millis, seconds } from '../../../sim/engine/time.ts';
import type { BaselineIntervention } from '../../../sim/mysql/act.ts';
import type { BaselineEvent } from '../../../sim/mysql/baseline-event.ts';
import type { VolumeBlock } from '../../../sim/mysql/blocks.ts';
import type { MysqlClient } from '../../../sim/mysql/client.ts';
import type { BaselineNote } from '../../../sim/mysql/notes.ts';
import { buildRecoveryView } from '../../../sim/mysql/recovery-view.ts';
import { buildReplicaView } from '../../../sim/mysql/replica-view.ts';
import { actorsInZone } from '../../../sim/mysql/topology.ts';
import {
  affectsBaselineView,
  type BaselineKernel,
  buildBaselineView,
} from '../../../sim/mysql/view.ts';
import type { TimeRange } from '../../events/period.ts';
import { findVerdict, type MysqlVerdict } from '../../failover/mysql-verdict.ts';
import type { RowAddress } from '../../requests/row/row-value.ts';
import { eventsWithin } from './events-within.ts';
import type { MysqlFlight } from './model.ts';
import { instanceIn, locateOnMysql, primaryZone, valueInBlock } from './mysql-row.ts';
import type { RacedWrite } from './raced-write.ts';
import { mysqlStage } from './replica-pair.ts';

const MAX_EVENTS = 100_000;

export interface WordHop extends TimeRange, Pick<MysqlFlight, 'id' | 'to'> {
  readonly block: VolumeBlock['kind'];
  readonly isAck: boolean;
}

/** The word's way to MySQL's replica. */
interface ReplicaCourse {
  /** The LSN of the word's commit. */
  readonly lsn?: number;
  readonly applied?: { readonly atUs: Micros; readonly lagUs: Micros; readonly tookUs: Micros };
}

/** Everything that MySQL does with the reader's word. */
export interface MysqlCourse {
  readonly hops: readonly WordHop[];
  /** The client's final answer. A write without a confirmation may still survive. */
  readonly reply: {
    readonly atUs: Micros;
    readonly isCommitted: boolean;
    /** True if the client lost its connection, or timed out, after it had sent the statement. */
    readonly isCutOff: boolean;
  } | null;
  /**
   * When the word's page is on every disk in use, or a recovery has settled the word's fate. A
   * race to the replica ends there instead, and that of any other typed statement at its commit.
   */
  readonly endUs: Micros | null;
  /** Set if a recovery has decided a write whose client was cut off. */
  readonly verdict?: MysqlVerdict | undefined;
  /** Set if the race goes on to the replica, which must be ready when the word is sent. */
  readonly replica?: ReplicaCourse | undefined;
}

class WordFollower implements MysqlCourse {
  readonly hops: WordHop[] = [];
  reply: MysqlCourse['reply'] = null;
  endUs: Micros | null = null;
  verdict: MysqlCourse['verdict'];
  replica: ReplicaCourse | undefined;
  readonly #world: BaselineKernel;
  readonly #word: RacedWrite;
  readonly #row: RowAddress;
  /** The same object goes along the whole chain. */
  readonly #blocks = new Set<VolumeBlock>();
  /** The kinds of those blocks, by the primary's ID for each write. */
  readonly #writes = new Map<number, VolumeBlock['kind']>();
  #isSubmitted = false;
  #isSent = false;

  constructor(world: BaselineKernel, word: RacedWrite, row: RowAddress) {
    this.#world = world;
    this.#word = word;
    this.#row = row;
  }

  read(event: BaselineEvent): void {
    if (!this.reply) this.#readClient(event);
    if (!this.#isSent && !this.reply) return;
    for (const envelope of event.sent) this.#readSent(envelope);
    this.#readReplica(event);
    if (this.reply?.isCutOff) this.verdict ??= this.#readVerdict(event);
    const isSettled = event.notes.some((note) =>
      note.type === 'write-done'
        ? !this.replica && this.#writes.get(note.io) === 'page' && !this.#primary()?.recovery
        : note.type === 'recovered' && this.reply,
    );
    // An UPDATE that changes nothing, or that never ran, has no page to wait for.
    const hasNoPage = this.reply && this.hops.length === 0;
    const isDone =
      this.reply?.isCommitted && (this.replica ? this.#hasLeftReplica(event) : this.#word.isTyped);
    if (isSettled || isDone || (hasNoPage && !buildBaselineView(this.#world).isStopped))
      this.endUs = event.timeUs;
  }

  #primary = () => instanceIn(this.#world, primaryZone(this.#world));

  #readVerdict({ notes }: BaselineEvent): MysqlCourse['verdict'] {
    if (!notes.some(({ type }) => type === 'recovered')) return undefined;
    const { session, fromUs } = this.#word;
    return findVerdict({ notes, binlog: this.#primary()?.binlog }, session, fromUs);
  }

  #isReplicaReady(): boolean {
    const view = buildReplicaView(this.#world);
    return !!view && mysqlStage(view) === 'ready';
  }

  #readReplica({ notes, timeUs: atUs }: BaselineEvent): void {
    for (const note of notes) {
      if (!this.replica || this.replica.applied) return;
      const { lsn } = this.replica;
      if (note.type === 'commit-returned' && note.session === this.#word.session && !this.reply)
        this.replica = { lsn: note.lsn };
      else if (note.type === 'replica-applied' && lsn !== undefined && note.lsn >= lsn)
        this.replica = { lsn, applied: { atUs, lagUs: note.lagUs, tookUs: note.tookUs } };
    }
  }

  /** True once the replica has the word, or a fault keeps the word from it. */
  #hasLeftReplica({ envelope: { type } }: BaselineEvent): boolean {
    return (
      !!this.replica?.applied || ((type === 'CRASH' || type === 'REPLY') && !this.#isReplicaReady())
    );
  }

  #readClient({ envelope, timeUs }: BaselineEvent): void {
    const { session, commit } = this.#word;
    const client = envelope.to === clientOfSession(session) && this.#world.actor(envelope.to);
    if (!client) return;
    const { current, queue } = client.context as MysqlClient;
    if (!this.#isSent && current?.statement === commit) {
      this.#isSent = true;
      if (this.#word.replica && this.#isReplicaReady()) this.replica = {};
    }
    if ([current, ...queue].some((each) => each?.statement === commit)) this.#isSubmitted = true;
    else if (this.#isSubmitted)
      this.reply = {
        atUs: timeUs,
        isCommitted: envelope.type === 'REPLY' && !envelope.message.problem,
        isCutOff:
          envelope.type !== 'REPLY' || (envelope.message.elsewhere && !envelope.message.refused),
      };
  }

  #hasWord(block: VolumeBlock): boolean {
    const { word, session, statement } = this.#word;
    const isLog = block.kind === 'redo' || block.kind === 'binlog';
    if (isLog && this.reply) return false;
    if (isLog && this.#primary()?.group?.commits.some((each) => each.session === session))
      return true;
    const row = locateOnMysql(this.#world, { row: this.#row, statement });
    return !!row && valueInBlock(block, row) === word;
  }

  #readSent(envelope: BaselineEvent['sent'][number]): void {
    const { order: id, from, to, sentUs: fromUs, atUs: toUs, message } = envelope;
    if (
      message.type === 'WRITE_BLOCK' &&
      from === this.#primary()?.setup.id &&
      this.#hasWord(message.block)
    ) {
      this.#blocks.add(message.block);
      this.#writes.set(message.io, message.block.kind);
    }
    const isAck = message.type === 'STAGED';
    const block = isAck
      ? this.#writes.get(message.io)
      : 'block' in message && this.#blocks.has(message.block) && message.block.kind;
    if (block) this.hops.push({ id, block, isAck, to, fromUs, toUs });
  }
}

const MAX_RECONNECT_US = millis(2_000);

/** The strip ends an outage when a client next gets a commit, which is later than MySQL opens. */
function findOutageEndUs(fork: BaselineKernel, openUs: Micros): Micros {
  for (const { timeUs, notes, sent } of eventsWithin(fork, openUs, MAX_EVENTS)) {
    if (timeUs > openUs + MAX_RECONNECT_US) break;
    const reply = sent.find(({ type }) => type === 'REPLY');
    if (reply && notes.some(({ type }) => type === 'commit-returned')) return reply.atUs;
  }
  return openUs;
}

/** `fork` must stand before the word's UPDATE. */
export function followWordOnMysql(
  fork: BaselineKernel,
  word: RacedWrite,
  row: RowAddress,
): MysqlCourse {
  const follower = new WordFollower(fork, word, row);
  let hasJustOpened = false;
  for (const event of eventsWithin(fork, word.update.at.timeUs, MAX_EVENTS)) {
    follower.read(event);
    hasJustOpened = event.notes.some(({ type }) => type === 'recovered');
    if (follower.reply && follower.endUs !== null) break;
  }
  const { hops, reply, verdict, replica, endUs: settledUs } = follower;
  const endUs = settledUs && hasJustOpened ? findOutageEndUs(fork, settledUs) : settledUs;
  return { hops, reply, verdict, replica, endUs };
}

export interface Resumption {
  /** When a client next gets a commit. */
  readonly atUs: Micros;
  /** True if the primary will be another instance than the present one. */
  readonly isTakeover: boolean;
  /** When each later phase begins, and last when MySQL opens. */
  readonly changesUs: readonly Micros[];
}

/** This is long enough to replace a host, and to start and replay a large log on it. */
const MAX_OUTAGE_US = MYSQL_HEALING.hostUs + seconds(40);

/** A new disk lets a replay go on. */
const beginsPhase = (world: BaselineKernel, note: BaselineNote): boolean =>
  note.type === 'replaced'
    ? actorsInZone(primaryZone(world)).includes(note.machine) &&
      buildRecoveryView(world).phase === 'replaying'
    : note.type === 'recovery-phase';

/** Returns when a stopped MySQL writes again, or null if it does not do so by itself. */
export function findResumption(
  world: BaselineKernel,
  later: readonly BaselineIntervention[],
): Resumption | null {
  const [before, untilUs] = [primaryZone(world), world.position.timeUs + MAX_OUTAGE_US];
  const changesUs: Micros[] = [];
  const isOver = (fork: BaselineKernel): boolean => {
    const lastCount = fork.count + MAX_EVENTS;
    for (const event of fork.runUntil(untilUs)) {
      if (event.notes.some((note) => beginsPhase(fork, note))) changesUs.push(event.timeUs);
      if (affectsBaselineView(event) && !buildBaselineView(fork).isStopped) return true;
      if (event.count >= lastCount) break;
    }
    return false;
  };
  let fork = world.fork(later);
  if (!isOver(fork)) {
    // A busy workload's refused connections use up the events, but do not delay any repair.
    const workload = { ...world.network.setup.config.workload, on: false };
    const stop: BaselineIntervention = { at: fork.position, act: { op: 'workload', workload } };
    fork = fork.fork([stop, ...later.slice(fork.applied - world.applied)]);
    if (!isOver(fork)) return null;
  }
  const isTakeover = primaryZone(fork) !== before;
  const openUs = fork.position.timeUs;
  return { isTakeover, changesUs: [...changesUs, openUs], atUs: findOutageEndUs(fork, openUs) };
}

const IDLE_US = millis(4);
const MAX_WAIT_US = millis(100);

/** Returns the start of MySQL's next pause between transactions, or null if none comes soon. */
export function findIdleUs(fork: BaselineKernel): Micros | null {
  const isCommitting = () => !!instanceIn(fork, primaryZone(fork))?.group;
  let [fromUs, isBusy] = [fork.position.timeUs, isCommitting()];
  for (const { timeUs, envelope } of fork.runUntil(fromUs + MAX_WAIT_US)) {
    if (!isBusy && timeUs - fromUs > IDLE_US) return fromUs;
    if (isBusy || ['SUBMIT', 'QUERY', 'RUN', 'REPLY'].includes(envelope.type)) fromUs = timeUs;
    isBusy = isCommitting();
  }
  return null;
}
