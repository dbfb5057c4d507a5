/**
 * Puzzles challenge the user to reach a goal, such as stalling all commits, without breaking a set
 * of rules. A `Puzzle` is plain data: an opening run, a goal condition, `PuzzleRule` constraints,
 * hints, and a reference solution.
 *
 * `puzzles.ts` defines the puzzles. `judge.ts` replays a run and returns a `PuzzleVerdict`. The
 * verdict depends only on the run, so a solution shared as a link is judged the same way
 * everywhere.
 */
import type { PositionedRun } from '../../scenario/preset-run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { isInstanceId, isReplicaId } from '../../sim/aurora/volume/topology.ts';
import type { StoryCondition } from '../conditions/condition.ts';
import type { TimedActs } from '../setup/openings.ts';

/**
 * The kind of component that an act targets. A network partition targets every component on either
 * side.
 */
type TargetKind = 'node' | 'instance' | 'replica';

/** Selects acts by operation and, optionally, by the kind of target. */
export interface ActFilter {
  readonly ops: readonly Act['op'][];
  readonly targetKind?: TargetKind;
}

/** A constraint on how a puzzle may be solved. `message` is shown to the user who breaks it. */
export type PuzzleRule = { readonly id: string; readonly message: string } & (
  | { readonly never: StoryCondition }
  /**
   * Forbids every act that matches none of these filters. Client reads and writes are always
   * allowed.
   */
  | { readonly only: readonly ActFilter[] }
  | { readonly atMost: number; readonly of: readonly ActFilter[] }
);

/**
 * A challenge in which the user must bring the cluster to a goal state. The run alone determines
 * whether it is solved.
 */
export interface Puzzle {
  /** Appears in links, so it must never change. */
  readonly id: string;
  readonly title: string;
  /** The goal as shown to the user. `solvedWhen` is the condition that is actually checked. */
  readonly goal: string;
  readonly opening: PositionedRun;
  readonly solvedWhen: StoryCondition;
  readonly rules: readonly PuzzleRule[];
  /** Three hints, each more revealing than the last. */
  readonly hints: readonly [string, string, string];
  /** One valid solution, as a list of `Act`s, each with its time in milliseconds. */
  readonly solution: TimedActs;
  /**
   * Plausible attempts that fail. `violates` is the id of the rule that an attempt breaks, or null
   * if it merely misses the goal.
   */
  readonly nearMisses: readonly { readonly acts: TimedActs; readonly violates: string | null }[];
}

export function matchesActFilter(act: Act, { ops, targetKind }: ActFilter): boolean {
  if (!ops.includes(act.op)) return false;
  // An act on a whole AZ matches every target kind, because an AZ contains both storage nodes and
  // instances.
  return (
    targetKind === undefined ||
    'az' in act ||
    targetsOf(act).some((target) => isTargetOfKind(target, targetKind))
  );
}

/**
 * True for a client read or write. These acts inject no fault, so `only` rules always allow them.
 */
export const isClientAct = ({ op }: Act): boolean =>
  op === 'sql' || op === 'write' || op === 'read';

function targetsOf(act: Act): readonly string[] {
  if ('from' in act) return [...act.from, ...act.to];
  return 'target' in act && act.target !== null ? [act.target] : [];
}

function isTargetOfKind(target: string, kind: TargetKind): boolean {
  if (kind === 'node') return NODE_ID_PATTERN.test(target);
  return kind === 'replica' ? isReplicaId(target) : isInstanceId(target);
}

const NODE_ID_PATTERN = /^[ABC]\d+$/;
