/**
 * Puzzles challenge the user to reach a goal, such as stalling all commits, without breaking a set
 * of rules. A `Puzzle` has an opening run, a goal condition, `PuzzleRule` constraints, the moves that
 * its screen offers, hints, and a reference solution.
 *
 * `puzzles.ts` lists the puzzles. `judge.ts` replays a run and returns a `PuzzleVerdict`, which
 * `explanations.ts` puts into words. The verdict depends only on the run, so a solution shared as a
 * link is judged the same way everywhere.
 */

import type { TimedActs } from '../../scenario/demonstrations/demonstration.ts';
import type { PositionedRun } from '../../scenario/preset-run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { Subject } from '../../text/subject.ts';
import type { StepCondition } from '../chapters/conditions/condition.ts';
import type { OperationFilter } from './operations.ts';

/** A constraint on how a puzzle may be solved. `message` states it to the user. */
export type PuzzleRule = { readonly id: string; readonly message: string } & (
  | {
      readonly never: StepCondition;
      /** Says what is wrong with a cluster that meets `never`, without a final period. */
      describe(view: ClusterView): string;
    }
  /** Forbids every operation that matches none of these filters. */
  | { readonly only: readonly OperationFilter[] }
  | { readonly atMost: number; readonly of: readonly OperationFilter[] }
);

export const forbid = (
  id: string,
  message: string,
  ...of: readonly OperationFilter[]
): PuzzleRule => ({ id, message, atMost: 0, of });

/** What a click on a storage node or an instance does. */
export type PuzzleTool = 'power' | 'slow' | 'drop' | 'replace';

/** What happened from a puzzle's start to its verdict. */
export interface Attempt {
  readonly acts: readonly Act[];
  readonly notes: readonly AuroraNote[];
  /** The cluster at the verdict. */
  readonly view: ClusterView;
}

export interface Puzzle {
  /** Appears in links, so it must never change. */
  readonly id: string;
  readonly title: string;
  /** The goal in full. `solvedWhen` is the condition that is actually checked. */
  readonly goal: string;
  /** The goal in a few words, and the line under it, with what else the user needs in order to start. */
  readonly headline: string;
  readonly detail: string;
  /** What the goal names. It is shown until the first move, and must not hint at the solution. */
  readonly subject?: Subject;
  readonly opening: PositionedRun;
  readonly solvedWhen: StepCondition;
  readonly rules: readonly PuzzleRule[];
  /** Unless the goal names the move, some are decoys. Links store the chosen one by its position. */
  readonly tools: readonly [PuzzleTool, ...PuzzleTool[]];
  /** Set if the user writes the rows, because there is no workload. */
  readonly offersWrite?: true;
  /** Set if the solution depends on which storage nodes share a protection group. */
  readonly isAboutPlacement?: true;
  /** Three hints, each more revealing than the last. Each must fit in two lines on a phone. */
  readonly hints: readonly [string, string, string];
  /** Says why an attempt that broke no rule reached the goal, or missed it. */
  explain(attempt: Attempt, isSolved: boolean): string;
  /** One of the valid solutions. */
  readonly solution: TimedActs;
  /**
   * Plausible attempts that fail. `violates` is the id of the rule that an attempt breaks, or null
   * if it merely misses the goal.
   */
  readonly nearMisses: readonly { readonly acts: TimedActs; readonly violates: string | null }[];
}

/** True if the latest of the acts that set the target's speed slowed it down. */
export function isSlowedBy(acts: readonly Act[], target: string): boolean {
  const latest = acts.findLast((act) => act.op === 'slow' && act.target === target);
  return latest?.op === 'slow' && latest.on;
}
