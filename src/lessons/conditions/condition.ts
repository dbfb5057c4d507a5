/**
 * Conditions are data, so that tests walk every step, the page watches it, and a link opens it. Functions could not be
 * printed or compared; conditions on the page's elements would break with the interface.
 */

import type { NoteOf, NoteType } from '../../sim/aurora/notes/notes.ts';
import type { Micros } from '../../sim/engine/time.ts';

/** A number that is this one or greater. */
export interface LowerBound {
  readonly atLeast: number;
}

/** Fields of a note that a pattern may ask for: those that are one word or number. */
type Primitive = string | number | boolean | null;
type PatternFields<T extends NoteType> = {
  readonly [K in keyof NoteOf<T>]?: NoteOf<T>[K] extends number
    ? number | LowerBound
    : NoteOf<T>[K] extends Primitive
      ? NoteOf<T>[K]
      : never;
};

/** A fact that the account of the run tells, with some of its fields given. */
export type NotePattern = { [T in NoteType]: { readonly type: T } & PatternFields<T> }[NoteType];

/** What can be asked of one moment of a run. Groups, segments and instances go by their names on screen. */
export type StateCondition =
  | { readonly check: 'clock'; readonly atLeastUs: Micros }
  | { readonly check: 'commits'; readonly atLeast: number }
  | { readonly check: 'writes'; readonly group: number; readonly are: 'possible' | 'waiting' }
  | { readonly check: 'reads'; readonly group: number; readonly are: 'possible' | 'waiting' }
  /** Whether nothing of a crash is left to be undone at an instance. */
  | { readonly check: 'undone'; readonly instance: string }
  /** Whether a writer is being replaced, from its first missed heartbeat to the last client. */
  | { readonly check: 'failover'; readonly inProgress: boolean }
  /** How many lists of members a write has to satisfy: two while one is being replaced. */
  | { readonly check: 'write sets'; readonly group: number; readonly count: number }
  | { readonly check: 'healthy'; readonly group: number; readonly copies: number }
  | { readonly check: 'node'; readonly id: string; readonly is: 'up' | 'down' | 'lost' | 'slow' }
  | { readonly check: 'instance'; readonly id: string; readonly is: InstanceRoleOrState }
  | { readonly check: 'groups'; readonly atLeast: number }
  | { readonly check: 'epoch'; readonly atLeast: number }
  /** Transactions that have written and wait for nothing but more statements. */
  | { readonly check: 'open transactions'; readonly atLeast: number }
  | { readonly check: 'gap'; readonly segment: string; readonly open: boolean }
  | {
      readonly check: 'cached';
      readonly instance: string;
      readonly page: number;
      readonly is: boolean;
    }
  | { readonly check: 'lag'; readonly instance: string; readonly atLeastUs: Micros }
  /** Every group has so many copies in every zone. */
  | { readonly check: 'spread'; readonly copies: number }
  /** It has heard of everything that is durable. */
  | { readonly check: 'caught-up'; readonly instance: string }
  /** Commits that the writer has not answered yet. */
  | { readonly check: 'waiting'; readonly atLeast: number }
  /** Some commit has waited for so long, and waits. */
  | { readonly check: 'commit-waits'; readonly atLeastUs: Micros }
  /** A copy has all that any copy of its group has, without a hole. */
  | { readonly check: 'complete'; readonly segment: string }
  | { readonly check: 'slow-nodes'; readonly atLeast: number };

type InstanceRoleOrState =
  | 'open'
  | 'recovering'
  | 'fenced'
  | 'down'
  | 'writer'
  | 'replica'
  | 'zombie';

/**
 * What a step waits for, as data. `noted` counts from where the step began, the others look at the
 * present moment. `selected` is about the page, never about the run.
 */
export type StoryCondition =
  | StateCondition
  | { readonly noted: NotePattern; readonly times?: number }
  /** Of the durations that notes tell, the one at this rank, from 0 to 1, is so long at most. */
  | {
      readonly quantile: number;
      readonly of: NotePattern;
      readonly field: string;
      readonly atMostUs: Micros;
    }
  /** So much time went by since it was told first. */
  | { readonly since: NotePattern; readonly elapsedUs: Micros }
  /** Of a thousand facts met, at most so many are of the narrower pattern: a percentile, as a count. */
  | { readonly subset: NotePattern; readonly among: NotePattern; readonly maxPermille: number }
  /** An invariant that the checker found broken. */
  | { readonly violated: string }
  /** As many different things of these kinds were selected since the step began. */
  | { readonly selected: readonly string[]; readonly distinct: number }
  | { readonly all: readonly StoryCondition[] }
  | { readonly any: readonly StoryCondition[] }
  | { readonly not: StoryCondition };

/** Whether a condition is about what the checker finds. */
export function needsChecker(condition: StoryCondition): boolean {
  if ('violated' in condition) return true;
  if ('all' in condition) return condition.all.some(needsChecker);
  if ('any' in condition) return condition.any.some(needsChecker);
  return 'not' in condition && needsChecker(condition.not);
}

/** Every pattern that a condition counts. */
export function notePatternsOf(condition: StoryCondition): readonly NotePattern[] {
  if ('noted' in condition) return [condition.noted];
  if ('quantile' in condition) return [condition.of];
  if ('since' in condition) return [condition.since];
  if ('subset' in condition) return [condition.subset, condition.among];
  if ('all' in condition) return condition.all.flatMap(notePatternsOf);
  if ('any' in condition) return condition.any.flatMap(notePatternsOf);
  if ('not' in condition) return notePatternsOf(condition.not);
  return [];
}
