import type { Chapter, StoryStep } from '../../lessons/steps/step.ts';
import { type StoryStepRange, stepRangeOf } from '../../lessons/steps/step-range.ts';
import { deepEqual } from '../../scenario/json-values.ts';
import { interventionsUpTo, type Run } from '../../scenario/run.ts';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import { comparePositions, endOfInstant, type Position } from '../../sim/engine/time.ts';
import { IncrementalRunReader } from '../selectors/run-reader.ts';
import { StepEventReader } from './step-event-reader.ts';

/** Where a step came true, and what had been done by then. */
interface StepCompletion {
  readonly at: Position;
  readonly priorInterventions: readonly Intervention[];
}

/** Somebody at a step: since when, and how far it has come. */
export interface StepAttempt {
  readonly chapter: Chapter;
  readonly stepIndex: number;
  readonly step: StoryStep;
  readonly span: StoryStepRange;
  /** What happened up to here is not the step's. */
  readonly start: Position;
  /** So many interventions had been made by then. */
  readonly priorInterventionCount: number;
  readonly reader: IncrementalRunReader<StepEventReader>;
  readonly inspected: Set<string>;
  /** Null before it has come true. */
  completion: StepCompletion | null;
}

/** At a step of that number: from where it begins by itself, or on from a moment of a run. Null when there is none. */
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

/** What the step asks for and nobody has done since it began: all of it, or nothing. */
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

/** What came true in that run at that moment. */
export const stepCompletionAt = (run: Run, at: Position): StepCompletion => ({
  at,
  priorInterventions: interventionsUpTo(run, at),
});

/** Whether everything that had been done by then is in a run still. */
export const isCompletionStillValid = (
  { priorInterventions }: StepCompletion,
  { interventions }: Run,
): boolean => priorInterventions.every((each, i) => deepEqual(interventions[i], each));

/** Whether a position lies before an attempt. The end of an instant has no number: nobody in that instant is before it. */
export const isBeforeAttempt = (position: Position, { start }: StepAttempt): boolean =>
  comparePositions(position, start) < 0 &&
  comparePositions(start, endOfInstant(position.timeUs)) !== 0;
