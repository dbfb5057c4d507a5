/**
 * Conditions describe what a chapter's step or puzzle waits for and what it claims about the run. A
 * `StateCondition` tests the cluster at one instant (see `state-condition.ts`). A `StepCondition`
 * can also count notes, the structured log entries that the simulation emits (see `watch.ts`).
 *
 * Conditions are plain data, so tests, the UI and links can all use the same steps. Functions could
 * not be printed or compared, and conditions on DOM elements would break whenever the UI changed.
 */

import type { NoteOf, NoteType } from '../../../sim/aurora/notes/notes.ts';
import type { Micros } from '../../../sim/engine/time.ts';

export interface LowerBound {
  readonly atLeast: number;
}

/** A pattern can match only those fields of a note that have one of these types. */
export type Primitive = string | number | boolean | null;
type PatternFields<T extends NoteType> = {
  readonly [K in keyof NoteOf<T>]?: NoteOf<T>[K] extends number
    ? number | LowerBound
    : NoteOf<T>[K] extends Primitive
      ? NoteOf<T>[K]
      : never;
};

/**
 * Matches the notes of one type whose fields have the given values. Omitted fields match anything.
 */
export type NotePattern = { [T in NoteType]: { readonly type: T } & PatternFields<T> }[NoteType];

/**
 * A predicate on the state of the cluster at one instant. Groups, segments and instances are
 * identified by the IDs shown on screen.
 */
export type StateCondition =
  | { readonly check: 'clock'; readonly atLeastUs: Micros }
  | { readonly check: 'writes'; readonly group: number; readonly are: 'possible' | 'waiting' }
  | { readonly check: 'reads'; readonly group: number; readonly are: 'possible' | 'waiting' }
  /** True if the instance has no undo work left from crash recovery. */
  | { readonly check: 'undone'; readonly instance: string }
  /**
   * Tests whether a failover is in progress, from the writer's first missed heartbeat until the
   * last client has reconnected.
   */
  | { readonly check: 'failover'; readonly inProgress: boolean }
  /**
   * Tests the number of memberships in which a write needs a quorum. There are two while a segment
   * is being replaced.
   */
  | { readonly check: 'write sets'; readonly group: number; readonly count: number }
  | { readonly check: 'healthy'; readonly group: number; readonly copies: number }
  | { readonly check: 'node'; readonly id: string; readonly is: 'up' | 'down' | 'lost' | 'slow' }
  | { readonly check: 'instance'; readonly id: string; readonly is: InstanceRoleOrState }
  | { readonly check: 'epoch'; readonly atLeast: number }
  /**
   * Tests the number of transactions that have written and are waiting for their next statement.
   */
  | { readonly check: 'open transactions'; readonly atLeast: number }
  | { readonly check: 'gap'; readonly segment: string; readonly open: boolean }
  | {
      readonly check: 'cached';
      readonly instance: string;
      readonly page: number;
      readonly is: boolean;
    }
  | { readonly check: 'lag'; readonly instance: string; readonly atLeastUs: Micros }
  /** True if every protection group has exactly this many segments in each zone. */
  | { readonly check: 'spread'; readonly copies: number }
  /** True if the instance's read point has reached the VDL. */
  | { readonly check: 'caught-up'; readonly instance: string }
  /** Tests the number of commits that have not returned to their clients yet. */
  | { readonly check: 'waiting'; readonly atLeast: number }
  /** True if a pending commit has been waiting for at least this long. */
  | { readonly check: 'commit-waiting'; readonly atLeastUs: Micros }
  /** True if the segment has every record that any segment of its group has, with no gaps. */
  | { readonly check: 'complete'; readonly segment: string }
  | { readonly check: 'slow-nodes'; readonly atLeast: number };

type InstanceRoleOrState =
  'open' | 'recovering' | 'fenced' | 'down' | 'writer' | 'replica' | 'zombie';

/**
 * A condition that a step waits for or claims. Conditions on notes consider only the notes emitted
 * since the step began, and state conditions test the current instant.
 */
export type StepCondition =
  | StateCondition
  | { readonly noted: NotePattern; readonly times?: number }
  /**
   * True if the given quantile (0 to 1) of a duration field of the matching notes is at most
   * `atMostUs`.
   */
  | {
      readonly quantile: number;
      readonly of: NotePattern;
      readonly field: string;
      readonly atMostUs: Micros;
    }
  /**
   * True if the number of notes that match `subset` is at most `maxPermille` per thousand notes
   * that match `among`. This expresses a limit on a percentile by counting notes.
   */
  | { readonly subset: NotePattern; readonly among: NotePattern; readonly maxPermille: number }
  /** True if the checker has reported a violation of the invariant with this ID. */
  | { readonly violated: string }
  /** True if all of them are, like a step's `claims`. */
  | readonly StepCondition[]
  | { readonly any: readonly StepCondition[] }
  | { readonly not: StepCondition };

function nestedIn(condition: StepCondition): readonly StepCondition[] {
  if ('length' in condition) return condition;
  if ('any' in condition) return condition.any;
  return 'not' in condition ? [condition.not] : [];
}

/** True if the condition refers to an invariant violation, which only the checker finds. */
export const needsChecker = (condition: StepCondition): boolean =>
  'violated' in condition || nestedIn(condition).some(needsChecker);

/** Returns the patterns that must be watched to evaluate the conditions. */
export const collectNotePatterns = (conditions: readonly StepCondition[]): readonly NotePattern[] =>
  conditions.flatMap((condition) => {
    if ('noted' in condition) return [condition.noted];
    if ('quantile' in condition) return [condition.of];
    if ('subset' in condition) return [condition.subset, condition.among];
    return collectNotePatterns(nestedIn(condition));
  });
