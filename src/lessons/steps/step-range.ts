import { withActs } from '../../scenario/acts/lesson-action.ts';
import type { PositionedRun } from '../../scenario/preset-run.ts';
import { interventionsUpTo, type Run } from '../../scenario/run.ts';
import type { Position } from '../../sim/engine/time.ts';
import ENDS from './ends.json' with { type: 'json' };
import type { Chapter, StoryStep } from './step.ts';
import { formatStepRef } from './step-ref.ts';

/** Where a step begins, and where its condition comes true, when nobody does anything but what the steps ask for. */
export interface StoryStepRange {
  readonly start: PositionedRun;
  readonly end: PositionedRun;
}

/** When each step comes true, as tests find it by walking the story: that takes a page too long. */
const STEP_END_POSITIONS: Readonly<Record<string, Position>> = ENDS;

/** The way of the step of that number; null when there is none. */
export function stepRangeOf(chapter: Chapter, stepIndex: number): StoryStepRange | null {
  if (!chapter.steps[stepIndex]) return null;
  let range: StoryStepRange | null = null;
  for (const step of chapter.steps.slice(0, stepIndex + 1)) {
    const start: PositionedRun = step.opening ?? range?.end ?? chapter.opening;
    const at = STEP_END_POSITIONS[formatStepRef({ chapter: chapter.id, step: step.id })];
    if (!at) return null;
    range = { start, end: { run: runWithStepActs(start, step), at } };
  }
  return range;
}

/** The run with what a step does, done where it begins; what was to come after that is not done any more. */
export function runWithStepActs({ run, at }: PositionedRun, { action }: StoryStep): Run {
  if (!action.acts?.length) return run;
  const past = { ...run, interventions: interventionsUpTo(run, at) };
  return withActs(past, at, action.acts);
}
