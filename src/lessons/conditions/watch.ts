import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { AppendLog } from '../../sim/engine/containers/append-log.ts';
import type { Micros } from '../../sim/engine/time.ts';
import {
  type LowerBound,
  type NotePattern,
  notePatternsOf,
  type StoryCondition,
} from './condition.ts';
import { evaluateStateCondition } from './state-condition.ts';

/** Ranks are taken of so many at most. */
const MAX_RECENT_NOTES = 1_000;

/** What is known about the page and the checker while somebody is at a step. */
export interface ConditionContext {
  /** Kind and name of what was selected since the step began, each once: `node:B2`. */
  readonly selected: readonly string[];
  /** Invariants found broken in the run as it is shown. */
  readonly violated: readonly string[];
}

/** How often a pattern was met, and by what the first and the last time. */
export interface PatternMatches {
  readonly pattern: NotePattern;
  readonly count: number;
  readonly first: AuroraNote | null;
  readonly last: AuroraNote | null;
  /** The latest of them, as many as ranks are taken of. */
  readonly recent: AppendLog<AuroraNote>;
  /** When the first and the last were told; 0 before. */
  readonly firstUs: Micros;
  readonly lastUs: Micros;
}

/** What was met of several patterns since the step began. */
export type PatternWatch = readonly PatternMatches[];

/** Begins to watch for patterns, with nothing seen yet. */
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

/** The watch after one more event; the same one when the event meets none of its patterns. */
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

/** Whether a note says what a pattern asks for: every field that the pattern gives is the same, or enough. */
export function matchesPattern(note: AuroraNote, pattern: NotePattern): boolean {
  if (note.type !== pattern.type) return false;
  const fields: Readonly<Record<string, unknown>> = { ...note };
  return Object.entries(pattern).every(([name, expected]) => matchesField(fields[name], expected));
}

function matchesField(
  value: unknown,
  expected: string | number | boolean | null | LowerBound,
): boolean {
  if (typeof expected !== 'object' || expected === null) return value === expected;
  return typeof value === 'number' && value >= expected.atLeast;
}

/** A moment, or how to look at it: that takes long, and few conditions have to. */
type ViewOrGetter = ClusterView | (() => ClusterView);

const resolveView = (view: ViewOrGetter): ClusterView =>
  typeof view === 'function' ? view() : view;

/** Whether a condition holds at this moment. Its patterns have to be among those watched. */
export function evaluateCondition(
  condition: StoryCondition,
  watch: PatternWatch,
  view: ViewOrGetter,
  context: ConditionContext,
): boolean {
  const test = (part: StoryCondition): boolean => evaluateCondition(part, watch, view, context);
  if ('check' in condition) return evaluateStateCondition(condition, resolveView(view));
  if ('elapsedUs' in condition)
    return elapsedSinceFirstMatchUs(watch, condition.since, view) >= condition.elapsedUs;
  if ('noted' in condition) return matchCount(watch, condition.noted) >= (condition.times ?? 1);
  if ('quantile' in condition) return isQuantileWithinLimit(condition, watch);
  if ('subset' in condition)
    return (
      matchCount(watch, condition.subset) * 1_000 <=
      matchCount(watch, condition.among) * condition.maxPermille
    );
  if ('violated' in condition) return context.violated.includes(condition.violated);
  if ('selected' in condition)
    return countSelected(condition.selected, context) >= condition.distinct;
  if ('not' in condition) return !test(condition.not);
  return 'all' in condition ? condition.all.every(test) : condition.any.some(test);
}

const matchCount = (watch: PatternWatch, pattern: NotePattern): number =>
  watch.find((matches) => matches.pattern === pattern)?.count ?? 0;

function isQuantileWithinLimit(
  condition: Extract<StoryCondition, { readonly quantile: number }>,
  watch: PatternWatch,
): boolean {
  const matches = watch.find(({ pattern }) => pattern === condition.of);
  const value = matches && noteFieldQuantile(matches, condition.field, condition.quantile);
  return value !== undefined && value <= condition.atMostUs;
}

/** Of the numbers in a field of the latest such notes, the one at a rank from 0 to 1; by nearest rank. */
export function noteFieldQuantile(
  { recent }: PatternMatches,
  field: string,
  quantile: number,
): number | undefined {
  const values = recent.slice(0).flatMap((note) => {
    const value = getNoteField(note, field);
    return typeof value === 'number' ? [value] : [];
  });
  return values.sort((a, b) => a - b)[Math.max(0, Math.ceil(quantile * values.length) - 1)];
}

/** What a note says under the name of a field. */
export const getNoteField = (note: AuroraNote, field: string): unknown =>
  new Map<string, unknown>(Object.entries(note)).get(field);

/** How long ago the pattern was met first; less than nothing when it was not. */
function elapsedSinceFirstMatchUs(
  watch: PatternWatch,
  since: NotePattern,
  view: ViewOrGetter,
): Micros {
  const matches = watch.find(({ pattern }) => pattern === since);
  return matches?.first ? resolveView(view).timeUs - matches.firstUs : -1;
}

const countSelected = (kinds: readonly string[], { selected }: ConditionContext): number =>
  selected.filter((name) => kinds.includes(name.slice(0, name.indexOf(':')))).length;

/** All that has to be watched for some conditions. */
export const collectNotePatterns = (
  conditions: readonly StoryCondition[],
): readonly NotePattern[] => conditions.flatMap(notePatternsOf);
