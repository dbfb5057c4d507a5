import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { isSegment } from '../../../sim/aurora/cluster/cluster.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import { clientOfSession } from '../../../sim/database/statements/connections.ts';
import { AppendLog } from '../../../sim/engine/containers/append-log.ts';
import { comparePositions, type Position } from '../../../sim/engine/time.ts';
import { positionOf } from '../../history/step.ts';
import { isRequest } from '../actions/list-actions.ts';
import { type AppliedAct, ClusterHistory } from './cluster-history.ts';
import { type ClusterState, readClusterState } from './cluster-state.ts';
import { type ConsoleSession, followSession, type SqlResult, submit } from './console-session.ts';
import { hostOf, type Milestone, milestoneOf } from './milestones.ts';

/** Reading a state visits every group, so the repair of a large volume is read only now and then. */
const MAX_GROUPS_READ_AT_ONCE = 16;
const EVENTS_PER_GROUP_READ = 20;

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
  /** The number of the event from which the state must be read again. */
  #dueCount = Number.POSITIVE_INFINITY;

  /** Takes the world before its first event. */
  constructor(source: World | ClusterRecorder) {
    this.#initial = source instanceof ClusterRecorder ? source.#initial : readClusterState(source);
  }

  copy(): ClusterRecorder {
    const copy = new ClusterRecorder(this);
    copy.#logs = { ...this.#logs };
    copy.#sessions = new Map(this.#sessions);
    copy.#seen = new Set(this.#seen);
    copy.#dueCount = this.#dueCount;
    return copy;
  }

  read(event: AuroraEvent, world: World): void {
    const { envelope, count } = event;
    if (envelope.type === 'INTERVENTION')
      this.#readAct(envelope.message.intervention.act, event, world);
    if (this.#sessions.size > 0) this.#readConsole(event);
    if (envelope.type === 'MEMBERSHIP' && envelope.to === this.#state.writer) this.#readSoon(count);
    for (const note of event.notes) {
      this.#watchState(note, event);
      const milestone = milestoneOf(note, world);
      if (milestone) this.#addMilestone({ ...milestone, at: positionOf(event) });
    }
    // A zone fails in many events of one microsecond, and only their result matters.
    if (count < this.#dueCount || world.hasMessageDue()) return;
    this.#logs.states = this.#logs.states.push(readClusterState(world));
    this.#dueCount = Number.POSITIVE_INFINITY;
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
    );
  }

  get #state(): ClusterState {
    return this.#logs.states.last ?? this.#initial;
  }

  #readAct(act: Act, event: AuroraEvent, world: World): void {
    const { acts } = this.#logs;
    const target = ('target' in act && act.target) || '';
    const machine = isSegment(target) ? hostOf(world, target) : target;
    this.#logs.acts = acts.push({ at: positionOf(event), index: acts.length, machine });
    this.#seen.clear();
    if (!isRequest(act)) this.#dueCount = 0;
    if (act.op !== 'sql') return;
    const client = clientOfSession(act.session);
    this.#sessions.set(client, submit(this.#sessions.get(client), act, acts.length));
  }

  #readConsole(event: AuroraEvent): void {
    const session = this.#sessions.get(event.envelope.to);
    if (!session) return;
    const [next, result] = followSession(session, event);
    this.#sessions.set(event.envelope.to, next);
    if (result) this.#logs.sqlResults = this.#logs.sqlResults.push(result);
  }

  #watchState(note: AuroraNote, { count }: AuroraEvent): void {
    switch (note.type) {
      case 'node':
      case 'instance':
      case 'cache-kept':
      case 'simulated-fault':
      case 'writer-patch':
      case 'epoch-raised':
      case 'volume-opened':
      case 'fenced':
      case 'geometry':
        this.#dueCount = 0;
        break;
      case 'hydrated':
      case 'geometry-learnt':
      case 'write-quorum-regained':
        this.#readSoon(count);
        break;
      case 'membership-adopted':
        if (!isSegment(note.actor)) this.#readSoon(count);
        break;
      // Random loss makes gaps all the time, and is their explanation.
      case 'gap-found':
        if (this.#state.lossPpm === 0) this.#readSoon(count);
        break;
      case 'segment-state':
        if (this.#state.lagging.length > 0) this.#readSoon(count);
        break;
      default:
    }
  }

  #readSoon(count: number): void {
    const extraGroups = Math.max(0, this.#state.groupCount - MAX_GROUPS_READ_AT_ONCE);
    this.#dueCount = Math.min(this.#dueCount, count + extraGroups * EVENTS_PER_GROUP_READ);
  }

  #addMilestone(milestone: Milestone): void {
    const { kind, subject } = milestone;
    const key = `${kind} ${subject}`;
    if (this.#seen.has(key)) return;
    if (kind === 'gossip' || kind === 'no-spare') this.#seen.add(key);
    this.#logs.milestones = this.#logs.milestones.push(milestone);
  }
}
