import { bisector, group, least } from 'd3-array';
import { comparePositions, type Position } from '../../../sim/engine/time.ts';
import type { Failover } from '../../failover/phases.ts';
import type { ClusterState } from './cluster-state.ts';
import type { SqlResult } from './console-session.ts';
import type { ActFate } from './fate-recorder.ts';
import type { Milestone, MilestoneKind } from './milestones.ts';
import { type Batch, listBatches } from './repairs.ts';

export interface AppliedAct {
  /** The position just after the act's own event. */
  readonly at: Position;
  /** Its index in the run's interventions. */
  readonly index: number;
  /** The act's target, or the storage node of a target that is a segment. Empty without a target. */
  readonly machine: string;
  readonly isFault: boolean;
}

const byPosition = bisector((each: { readonly at: Position }, at: Position) =>
  comparePositions(each.at, at),
);

/** What the cluster went through up to one moment, with the look-ups that an account needs. */
export class ClusterHistory {
  readonly states: readonly [ClusterState, ...ClusterState[]];
  readonly acts: readonly AppliedAct[];
  readonly milestones: readonly Milestone[];
  /** The key is the act's index. */
  readonly sqlResults: ReadonlyMap<number, SqlResult>;
  /** The latest fate of each act's write, once the act has its result. */
  readonly fates: ReadonlyMap<number, ActFate>;
  readonly failovers: readonly Failover[];
  readonly repairs: readonly Batch[];
  readonly #milestonesByName: ReadonlyMap<string, readonly Milestone[]>;

  constructor(
    states: ClusterHistory['states'],
    acts: readonly AppliedAct[],
    milestones: readonly Milestone[],
    sqlResults: readonly SqlResult[],
    fates: readonly ActFate[],
    failovers: readonly Failover[],
  ) {
    this.failovers = failovers;
    this.states = states;
    this.acts = acts;
    this.milestones = milestones;
    this.repairs = listBatches(milestones);
    this.sqlResults = new Map(sqlResults.map((each) => [each.actIndex, each]));
    this.fates = new Map(fates.map((each) => [each.actIndex, each]));
    this.#milestonesByName = group(milestones, ({ kind, subject }) => `${kind} ${subject}`);
  }

  stateBefore(at: Position): ClusterState {
    return this.states[byPosition.left(this.states, at) - 1] ?? this.states[0];
  }

  /** Returns the state that an event led to within its microsecond, if one was recorded. */
  stateAfter(at: Position): ClusterState | undefined {
    const state = this.states[byPosition.left(this.states, at)];
    return state?.at.timeUs === at.timeUs ? state : undefined;
  }

  /** Returns the state just before `from`, and those from there until just before `to`. */
  statesDuring(from: Position, to: Position): readonly ClusterState[] {
    const first = Math.max(0, byPosition.left(this.states, from) - 1);
    return this.states.slice(first, Math.max(first + 1, byPosition.left(this.states, to)));
  }

  /** Returns the first state from `from` on that passes the test. */
  findState(from: Position, test: (state: ClusterState) => boolean): ClusterState | undefined {
    for (let index = byPosition.left(this.states, from); ; index++) {
      const state = this.states[index];
      if (!state || test(state)) return state;
    }
  }

  /** Returns the first of the consecutive states up to `at` that pass the test, if the last one does. */
  findOnset(at: Position, test: (state: ClusterState) => boolean): ClusterState | undefined {
    let onset: ClusterState | undefined;
    for (let index = byPosition.right(this.states, at) - 1; ; index--) {
      const state = this.states[index];
      if (!state || !test(state)) return onset;
      onset = state;
    }
  }

  /** Returns the first act after `at` whose target is the machine. */
  nextActOn(machine: string, at: Position): AppliedAct | undefined {
    return this.acts
      .slice(byPosition.right(this.acts, at))
      .find((each) => each.machine === machine);
  }

  actBefore(at: Position): AppliedAct | undefined {
    return this.acts[byPosition.right(this.acts, at) - 1];
  }

  /** Returns the first such milestone from `from` on. */
  next(kind: MilestoneKind, subject: string, from: Position): Milestone | undefined {
    const all = this.#milestonesByName.get(`${kind} ${subject}`) ?? [];
    return all[byPosition.left(all, from)];
  }

  /** Returns how a machine's start ended: it was up, opened the volume as the writer, or went down. */
  endOfStart(machine: string, from: Position): Milestone | undefined {
    const ends = (['up', 'opened', 'down'] as const).flatMap(
      (kind) => this.next(kind, machine, from) ?? [],
    );
    return least(ends, (a, b) => comparePositions(a.at, b.at));
  }
}
