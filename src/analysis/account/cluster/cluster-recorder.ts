import { deepEqual } from '../../../base/json-values.ts';
import { isFault } from '../../../scenario/acts/acts.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { isSegment } from '../../../sim/aurora/cluster/cluster.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import { clientOfSession } from '../../../sim/database/statements/connections.ts';
import { AppendLog } from '../../../sim/engine/containers/append-log.ts';
import { comparePositions, type Position } from '../../../sim/engine/time.ts';
import { findCondition } from '../../../status/cluster/condition.ts';
import { positionOf } from '../../events/step.ts';
import {
  type AuroraPhaseLog,
  readAuroraPhases,
  startAuroraPhases,
  withOldWriter,
} from '../../failover/aurora-phases.ts';
import { failoversAt } from '../../failover/phases.ts';
import type { WriteIndex } from '../../writes/write-index.ts';
import { isRequest } from '../actions/list-actions.ts';
import { type AppliedAct, ClusterHistory } from './cluster-history.ts';
import { type ClusterState, findAwaitedGroup, readClusterState } from './cluster-state.ts';
import { type ConsoleSession, followSession, type SqlResult, submit } from './console-session.ts';
import { FateRecorder } from './fate-recorder.ts';
import { hostOf, type Milestone, milestoneOf } from './milestones.ts';
import { StateSchedule } from './state-schedule.ts';

/** Records the cluster's side of a run. It takes every event once, and never amends a fact. */
export class ClusterRecorder {
  readonly #initial: ClusterState;
  #logs = {
    states: AppendLog.empty<ClusterState>(),
    acts: AppendLog.empty<AppliedAct>(),
    milestones: AppendLog.empty<Milestone>(),
    sqlResults: AppendLog.empty<SqlResult>(),
  };
  #sessions = new Map<string, ConsoleSession>();
  /** The repeating milestones that have been recorded since the latest act. */
  #seen = new Set<string>();
  #schedule = new StateSchedule();
  #fates = new FateRecorder();
  #phases: AuroraPhaseLog;

  /** Takes the world before its first event. */
  constructor(source: World | ClusterRecorder) {
    const isCopy = source instanceof ClusterRecorder;
    this.#initial = isCopy ? source.#initial : readClusterState(source);
    this.#phases = isCopy ? source.#phases : startAuroraPhases(source.network.cluster.config);
  }

  get phases(): AuroraPhaseLog {
    return this.#phases;
  }

  copy(): ClusterRecorder {
    const copy = new ClusterRecorder(this);
    copy.#logs = { ...this.#logs };
    copy.#sessions = new Map(this.#sessions);
    copy.#seen = new Set(this.#seen);
    copy.#schedule = this.#schedule.copy();
    copy.#fates = this.#fates.copy();
    return copy;
  }

  read(event: AuroraEvent, world: World, writes: WriteIndex): void {
    const { envelope } = event;
    this.#phases = readAuroraPhases(this.#phases, event);
    if (envelope.type === 'INTERVENTION')
      this.#readAct(envelope.message.intervention.act, event, world);
    if (this.#sessions.size > 0) this.#fates.read(event, world, writes, this.#readConsole(event));
    for (const note of event.notes) {
      const milestone = milestoneOf(note, world);
      if (milestone) this.#addMilestone({ ...milestone, at: positionOf(event) });
    }
    // A request that the control plane acts on begins a phase, which is a note.
    if (envelope.type === 'PROMOTE' && event.notes.length === 0)
      this.#addMilestone({
        kind: 'failover-ignored',
        subject: envelope.message.target ?? '',
        at: positionOf(event),
      });
    const { awaited } = this.#state;
    if (
      awaited !== undefined &&
      !isSegment(envelope.to) &&
      awaited?.id !== findAwaitedGroup(world, this.#state)?.id
    )
      this.#schedule.readNow();
    this.#schedule.observe(event, this.#state);
    this.sampleIfDue(event, world);
  }

  sampleIfDue(event: AuroraEvent, world: World): void {
    // A zone fails in many events of one microsecond, and only their result matters.
    if (!this.#schedule.advance(event, this.#state) || world.hasMessageDue()) return;
    const state = readClusterState(world, this.#state);
    if (this.#schedule.isRequired || !deepEqual(state, { ...this.#state, at: state.at }))
      this.#logs.states = this.#logs.states.push(state);
    this.#schedule.markRead(state);
    this.#phases = withOldWriter(this.#phases, !!findCondition(state, 'failover-stuck'), event);
  }

  /** Returns what a recorder that stopped at `until` would hold. */
  upTo(until: Position): ClusterHistory {
    const cut = <T extends { readonly at: Position }>(log: AppendLog<T>): readonly T[] =>
      log.slice(
        0,
        log.firstIndex(({ at }) => comparePositions(at, until) > 0),
      );
    const { states, acts, milestones, sqlResults } = this.#logs;
    return new ClusterHistory(
      [this.#initial, ...cut(states)],
      cut(acts),
      cut(milestones),
      cut(sqlResults),
      cut(this.#fates.changes),
      failoversAt(this.#phases, until),
    );
  }

  get #state(): ClusterState {
    return this.#logs.states.last ?? this.#initial;
  }

  #readAct(act: Act, event: AuroraEvent, world: World): void {
    const { acts } = this.#logs;
    const target = ('target' in act && act.target) || '';
    const machine = isSegment(target) ? hostOf(world, target) : target;
    this.#logs.acts = acts.push({
      at: positionOf(event),
      index: acts.length,
      machine,
      isFault: isFault(act),
    });
    this.#seen.clear();
    if (!isRequest(act)) this.#schedule.readNow();
    if (act.op !== 'sql') return;
    const client = clientOfSession(act.session);
    this.#sessions.set(client, submit(this.#sessions.get(client), act, acts.length));
  }

  /** Returns the index of the act that has its result in this event, if any. */
  #readConsole(event: AuroraEvent): number | undefined {
    const isLocked = !!findCondition(this.#state, 'row-lock');
    // The workload's own transactions wait for each other all the time, but only briefly.
    const mayBeLocked =
      event.notes.some(({ type }) => type === 'lock-wait') &&
      [...this.#sessions.values()].some(({ inTransaction }) => inTransaction);
    if (mayBeLocked && !isLocked) this.#schedule.readSoon(event, this.#state);
    const session = this.#sessions.get(event.envelope.to);
    if (!session) return undefined;
    const [next, result] = followSession(session, event);
    this.#sessions.set(event.envelope.to, next);
    if (result && (isLocked || next.inTransaction)) this.#schedule.readSoon(event, this.#state);
    if (result) this.#logs.sqlResults = this.#logs.sqlResults.push(result);
    return result?.actIndex;
  }

  #addMilestone(milestone: Milestone): void {
    const { kind, subject } = milestone;
    const key = `${kind} ${subject}`;
    if (this.#seen.has(key)) return;
    if (kind === 'gossip' || kind === 'no-spare') this.#seen.add(key);
    this.#logs.milestones = this.#logs.milestones.push(milestone);
  }
}
