import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { AppendLog } from '../../../sim/engine/containers/append-log.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import type { LowerBound, NotePattern, Primitive, StepCondition } from './condition.ts';
import { evaluateStateCondition } from './state-condition.ts';

/** The maximum number of notes kept per pattern for computing quantiles. */
const MAX_RECENT_NOTES = 1_000;

/** The notes that have matched a pattern so far: their count, and the first and last of them. */
export interface PatternMatches {
  readonly pattern: NotePattern;
  readonly count: number;
  readonly first: AuroraNote | null;
  readonly last: AuroraNote | null;
  /** The most recent matches, up to `MAX_RECENT_NOTES`. */
  readonly recent: AppendLog<AuroraNote>;
  /** The times of the first and last match. Both are 0 until a note matches. */
  readonly firstUs: Micros;
  readonly lastUs: Micros;
}

/** The matches of each watched pattern since the step began. */
export type PatternWatch = readonly PatternMatches[];

export const createPatternWatch = (patterns: readonly NotePattern[]): PatternWatch =>
  patterns.map((pattern) => ({
    pattern,
    count: 0,
    first: null,
    last: null,
    firstUs: 0,
    lastUs: 0,
    recent: AppendLog.empty(),
  }));

/** Returns the watch updated with an event's notes. Returns the same object if no note matches. */
export function advancePatternWatch(
  watch: PatternWatch,
  { notes, timeUs }: AuroraEvent,
): PatternWatch {
  let next: PatternWatch | null = null;
  for (const note of notes) {
    if (!watch.some(({ pattern }) => matchesPattern(note, pattern))) continue;
    next = (next ?? watch).map((matches) =>
      matchesPattern(note, matches.pattern) ? recordMatch(matches, note, timeUs) : matches,
    );
  }
  return next ?? watch;
}

const recordMatch = (
  { pattern, count, first, firstUs, recent }: PatternMatches,
  note: AuroraNote,
  atUs: Micros,
): PatternMatches => ({
  pattern,
  count: count + 1,
  first: first ?? note,
  firstUs: first ? firstUs : atUs,
  last: note,
  lastUs: atUs,
  recent: recent.drop(recent.length + 1 - MAX_RECENT_NOTES).push(note),
});

export function matchesPattern(note: AuroraNote, pattern: NotePattern): boolean {
  if (note.type !== pattern.type) return false;
  const fields: Readonly<Record<string, unknown>> = { ...note };
  return Object.entries(pattern).every(([name, expected]) => matchesField(fields[name], expected));
}

function matchesField(value: unknown, expected: Primitive | LowerBound): boolean {
  if (typeof expected !== 'object' || expected === null) return value === expected;
  return typeof value === 'number' && value >= expected.atLeast;
}

/**
 * `watch` must include the condition's own pattern objects. `view` can be a function, because building
 * a view is expensive, and few conditions need one.
 */
export function evaluateCondition(
  condition: StepCondition,
  watch: PatternWatch,
  view: ClusterView | (() => ClusterView),
  violatedInvariants: readonly string[] = [],
): boolean {
  const test = (part: StepCondition): boolean =>
    evaluateCondition(part, watch, view, violatedInvariants);
  const count = (pattern: NotePattern): number => matchesFor(watch, pattern)?.count ?? 0;
  if ('check' in condition)
    return evaluateStateCondition(condition, typeof view === 'function' ? view() : view);
  if ('noted' in condition) return count(condition.noted) >= (condition.times ?? 1);
  if ('quantile' in condition) {
    const { of, field, quantile, atMostUs } = condition;
    return (noteFieldQuantile(matchesFor(watch, of), field, quantile) ?? Infinity) <= atMostUs;
  }
  if ('subset' in condition)
    return count(condition.subset) * 1_000 <= count(condition.among) * condition.maxPermille;
  if ('violated' in condition) return violatedInvariants.includes(condition.violated);
  if ('not' in condition) return !test(condition.not);
  return 'any' in condition ? condition.any.some(test) : condition.every(test);
}

/** Looks the pattern up by identity. */
export const matchesFor = (watch: PatternWatch, pattern: NotePattern): PatternMatches | undefined =>
  watch.find((matches) => matches.pattern === pattern);

/**
 * Returns a quantile (0 to 1) of a numeric field over the recent matches, using the nearest-rank
 * method. Returns undefined if there are no values.
 */
export function noteFieldQuantile(
  matches: PatternMatches | undefined,
  field: string,
  quantile: number,
): number | undefined {
  const values = (matches?.recent.slice(0) ?? []).flatMap((note) => {
    const value = getNoteField(note, field);
    return typeof value === 'number' ? [value] : [];
  });
  return values.sort((a, b) => a - b)[Math.max(0, Math.ceil(quantile * values.length) - 1)];
}

export const getNoteField = (note: AuroraNote, field: string): unknown =>
  new Map<string, unknown>(Object.entries(note)).get(field);
