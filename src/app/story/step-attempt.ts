import type { Chapter, StoryStep } from '../../lessons/steps/step.ts';
import { type StoryStepRange, stepRangeOf } from '../../lessons/steps/step-range.ts';
import { deepEqual } from '../../scenario/json-values.ts';
import { interventionsUpTo, type Run } from '../../scenario/run.ts';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import { comparePositions, endOfInstant, type Position } from '../../sim/engine/time.ts';
import { IncrementalRunReader } from '../selectors/run-reader.ts';
import { StepEventReader } from './step-event-reader.ts';

/** The position at which a step's condition was met, and the interventions applied up to then. */
interface StepCompletion {
  readonly at: Position;
  readonly priorInterventions: readonly Intervention[];
}

/** The user's current attempt at a story step: where it started and its progress so far. */
export interface StepAttempt {
  readonly chapter: Chapter;
  readonly stepIndex: number;
  readonly step: StoryStep;
  readonly span: StoryStepRange;
  /** Events at or before this position do not count toward the step. */
  readonly start: Position;
  /** The number of interventions applied up to `start`. */
  readonly priorInterventionCount: number;
  readonly reader: IncrementalRunReader<StepEventReader>;
  readonly inspected: Set<string>;
  /** Null until the step's condition is met. */
  completion: StepCompletion | null;
}

/**
 * Starts an attempt at a step, either from the given run and position or, if `from` is null, from
 * the step's scripted start. Returns null if the step does not exist.
 */
export function createStepAttempt(
  chapter: Chapter,
  stepIndex: number,
  from: { readonly run: Run; readonly at: Position } | null,
): StepAttempt | null {
  const step = chapter.steps[stepIndex];
  const span = stepRangeOf(chapter, stepIndex);
  if (!step || !span) return null;
  const start = from?.at ?? span.start.at;
  return {
    chapter,
    stepIndex,
    step,
    span,
    start,
    priorInterventionCount: interventionsUpTo(from?.run ?? span.start.run, start).length,
    reader: new IncrementalRunReader(() => new StepEventReader(step, start)),
    inspected: new Set(),
    completion: null,
  };
}

/**
 * Returns the acts to apply for a step: an empty list if all of them have been applied since the
 * step began, and otherwise the full list.
 */
export function pendingStepActs(
  { step, priorInterventionCount }: StepAttempt,
  run: Run,
): readonly Act[] {
  const { acts = [] } = step.action;
  const applied = run.interventions.slice(priorInterventionCount).map(({ act }) => act);
  const countIn = (all: readonly unknown[], act: unknown): number =>
    all.filter((each) => deepEqual(each, act)).length;
  return acts.every((act) => countIn(applied, act) >= countIn(acts, act)) ? [] : acts;
}

export const stepCompletionAt = (run: Run, at: Position): StepCompletion => ({
  at,
  priorInterventions: interventionsUpTo(run, at),
});

/** True if the run still contains every intervention that preceded the step's completion. */
export const isCompletionStillValid = (
  { priorInterventions }: StepCompletion,
  { interventions }: Run,
): boolean => priorInterventions.every((each, i) => deepEqual(interventions[i], each));

/**
 * True if the position is before the attempt's start. If the start is the end of a microsecond (see
 * `endOfInstant`) rather than a real event, positions within that microsecond do not count as
 * earlier.
 */
export const isBeforeAttempt = (position: Position, { start }: StepAttempt): boolean =>
  comparePositions(position, start) < 0 &&
  comparePositions(start, endOfInstant(position.timeUs)) !== 0;

/**
 * True if the run has only some of the acts that set the step up, and none of the user's. Links
 * from releases in which the chapter began earlier have such runs.
 */
export function lacksStepSetup(attempt: StepAttempt, run: Run): boolean {
  const { length } = run.interventions;
  return (
    length < attempt.span.start.run.interventions.length && countSetupActs(attempt, run) === length
  );
}

/** Returns how many of the run's first acts are those that set the step up. */
export function countSetupActs({ span }: StepAttempt, { interventions }: Run): number {
  const setup = span.start.run.interventions;
  const firstOther = interventions.findIndex(({ act }, i) => !deepEqual(act, setup[i]?.act));
  return firstOther < 0 ? interventions.length : firstOther;
}
