/** Runs MySQL with acts that are chosen on the way, and checks its safety after every event. */

import type { SessionId } from '../../../sim/database/ids.ts';
import type { QueryResult, Statement } from '../../../sim/database/statements/statement.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import { Kernel } from '../../../sim/engine/kernel/kernel.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import type { BaselineAct, BaselineIntervention } from '../../../sim/mysql/act.ts';
import { createBaselineModel } from '../../../sim/mysql/baseline.ts';
import type { BaselineEvent } from '../../../sim/mysql/baseline-event.ts';
import type { MysqlClient } from '../../../sim/mysql/client.ts';
import { type BaselineConfig, takeoverTimesOf } from '../../../sim/mysql/config.ts';
import { INSTANCE_IDS, REPLICA_IDS } from '../../../sim/mysql/topology.ts';
import type { BaselineKernel } from '../../../sim/mysql/view.ts';
import { BinlogLedger } from './binlog-ledger.ts';
import { type Answer, ClientLedger, idsIn, insertedId, SELECT_INSERTED } from './client-ledger.ts';

export type MysqlRule =
  | 'one primary'
  | 'no lost commit'
  | 'no commit without binlog'
  | 'replay takes its time'
  | 'promotion takes its restart'
  | 'liveness'
  | 'healing'
  | 'replica has a prefix'
  | 'replica catches up';

export class ObservedRun {
  readonly world: BaselineKernel;
  readonly acts: BaselineIntervention[] = [];
  readonly ledger = new ClientLedger();
  /** The first violation of each rule. */
  readonly violations = new Map<MysqlRule, string>();
  nowUs: Micros = 0;
  hasReplica = false;
  readonly #binlog = new BinlogLedger();
  readonly #sent = new Map<string, Pick<Answer, 'statement' | 'sentUs' | 'isFromReplica'>>();
  /** The row that each session last began to insert. */
  readonly #inserting = new Map<SessionId, number | null>();
  /** The inserted rows, in the order in which the primary returned their commits. */
  readonly #commitOrder: number[] = [];
  readonly #starts = new StartLedger();
  readonly #results = new Map<SessionId, QueryResult>();

  constructor(config: BaselineConfig, seed: number) {
    this.world = new Kernel(createBaselineModel(config), seed, []);
  }

  report(rule: MysqlRule, detail: string): void {
    if (!this.violations.has(rule)) this.violations.set(rule, `at ${this.nowUs} µs, ${detail}`);
  }

  stateOf = (id: string): string => String(this.world.actor(id)?.snapshot.value);

  act(act: BaselineAct): void {
    this.acts.push({ at: { timeUs: ++this.nowUs, n: 0 }, act });
    this.world.reschedule([...this.acts]);
    this.wait(0);
  }

  submit(session: SessionId, statements: readonly Statement[], onReplica = false): void {
    this.act({ op: 'sql', session, statements, text: '', ...(onReplica && { onReplica }) });
  }

  /** Returns null if the statement fails, or has no answer within `us`. */
  ask(session: SessionId, statement: Statement, us: Micros, onReplica = false): QueryResult | null {
    this.#results.delete(session);
    this.submit(session, [statement], onReplica);
    this.wait(us, () => this.#results.has(session));
    return this.#results.get(session) ?? null;
  }

  /** Runs for `us`, or to the end of the microsecond in which `isDone` first holds. */
  wait(us: Micros, isDone?: (event: BaselineEvent) => boolean): void {
    let untilUs = this.nowUs + us;
    while ((this.world.nextUs() ?? Infinity) <= untilUs) {
      const event = this.world.step();
      if (!event) break;
      this.nowUs = event.timeUs;
      this.#binlog.read(event);
      this.#readCommits(event);
      this.#readClient(event);
      this.#checkReplay(event);
      this.#checkPromotion(event);
      if (!this.world.hasMessageDue()) this.#checkPrimaries();
      if (isDone?.(event)) untilUs = event.timeUs;
    }
    this.nowUs = untilUs;
  }

  /** An instance that recovers already writes to its disks as the primary. */
  #checkPrimaries(): void {
    const states = Object.values(INSTANCE_IDS).map(this.stateOf);
    if (states.every((state) => state === 'open' || state === 'recovering'))
      this.report('one primary', `the instances are ${states.join(' and ')}`);
  }

  #checkReplay({ notes }: BaselineEvent): void {
    const recordUs = this.world.network.setup.config.replayRecordUs ?? 0;
    for (const note of notes)
      if (note.type === 'recovered' && note.tookUs < note.records * recordUs)
        this.report('replay takes its time', `${note.records} records took ${note.tookUs} µs`);
  }

  #checkPromotion(event: BaselineEvent): void {
    const { startUs } = takeoverTimesOf(this.world.network.setup.config);
    const tookUs = this.#starts.read(event) ?? startUs;
    if (tookUs < startUs)
      this.report('promotion takes its restart', `a standby opens after a start of ${tookUs} µs`);
  }

  #readCommits({ envelope: { message }, notes }: BaselineEvent): void {
    for (const note of notes) {
      if (note.type === 'statement' && message.type === 'QUERY')
        this.#inserting.set(message.session, insertedId(message.statement));
      const id = note.type === 'commit-returned' && this.#inserting.get(note.session ?? 0);
      if (id) this.#commitOrder.push(id);
    }
  }

  #judge(answer: Answer, instance: ActorId): void {
    this.#results.set(answer.session, answer.result);
    const lost = this.ledger.read(answer);
    if (lost.length > 0) this.report('no lost commit', `a SELECT lacks rows ${lost.join(', ')}`);
    const ids = idsIn(answer.result);
    const unlogged = ids.filter((id) => !this.#binlog.has(instance, id));
    if (answer.statement === SELECT_INSERTED && unlogged.length > 0)
      this.report('no commit without binlog', `a SELECT has rows ${unlogged.join(', ')}`);
    if (!answer.isFromReplica) return;
    const count = this.#commitOrder.findLastIndex((id) => ids.includes(id)) + 1;
    const skipped = this.#commitOrder.slice(0, count).filter((id) => !ids.includes(id));
    if (skipped.length > 0)
      this.report('replica has a prefix', `it skips rows ${skipped.join(', ')}`);
  }

  #readClient({ envelope, sent, timeUs: atUs, accepted }: BaselineEvent): void {
    const { to, message } = envelope;
    if (!to.startsWith('you')) return;
    const asked = this.#sent.get(to);
    const client = this.world.actor(to)?.context as MysqlClient;
    const query = sent.find(({ type }) => type === 'QUERY');
    const hasMovedOn = accepted && (query || client.current === null);
    if (asked && hasMovedOn && message.type === 'REPLY' && message.result)
      this.#judge(
        { ...asked, session: message.session, result: message.result, atUs },
        envelope.from,
      );
    if (query?.message.type !== 'QUERY') return;
    const isFromReplica = query.to === REPLICA_IDS.instance;
    this.#sent.set(to, { statement: query.message.statement, sentUs: atUs, isFromReplica });
  }
}

/** Records how long each instance has spent starting its server since a primary last opened. */
class StartLedger {
  #primary: ActorId = INSTANCE_IDS.A;
  readonly #sinceUs = new Map<ActorId, Micros>();
  /** Only starts that no kill interrupted. */
  readonly #tookUs = new Map<ActorId, Micros>();

  /** Returns the length of a promoted standby's start as it opens, and null for any other event. */
  read({ envelope: { type, to }, notes, timeUs }: BaselineEvent): Micros | null {
    if (type === 'CRASH') this.#sinceUs.delete(to);
    const phase = notes.find((note) => note.type === 'recovery-phase')?.phase;
    const sinceUs = this.#sinceUs.get(to);
    if (phase === 'starting') this.#sinceUs.set(to, timeUs);
    else if (phase && sinceUs !== undefined) this.#tookUs.set(to, timeUs - sinceUs);
    if (!notes.some((note) => note.type === 'recovered')) return null;
    const tookUs = to === this.#primary ? null : (this.#tookUs.get(to) ?? 0);
    this.#primary = to;
    this.#sinceUs.clear();
    this.#tookUs.clear();
    return tookUs;
  }
}
