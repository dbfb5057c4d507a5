import { withActs } from '../../../scenario/acts/lesson-action.ts';
import type { PositionedRun } from '../../../scenario/preset-run.ts';
import { interventionsUpTo, type Run } from '../../../scenario/run.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import type { Position } from '../../../sim/engine/time.ts';
import { comparePositions } from '../../../sim/engine/time.ts';
import ENDS from './ends.json' with { type: 'json' };
import type { Chapter, ChapterStep } from './step.ts';
import { formatStepRef } from './step-ref.ts';

/**
 * The positions in the run at which a step starts and ends. They assume that the user performs only
 * the actions that the chapter's steps ask for.
 */
export interface StepRange {
  readonly start: PositionedRun;
  readonly end: PositionedRun;
}

/**
 * The position at which each step's condition becomes true. Tests precompute these by simulating
 * the chapters, which would be too slow in the browser.
 */
const STEP_END_POSITIONS: Readonly<Record<string, Position>> = ENDS;

export function stepRangeOf(chapter: Chapter, stepIndex: number): StepRange | null {
  if (!chapter.steps[stepIndex]) return null;
  let range: StepRange | null = null;
  for (const step of chapter.steps.slice(0, stepIndex + 1)) {
    const start: PositionedRun = step.opening ?? range?.end ?? chapter.opening;
    const at = STEP_END_POSITIONS[formatStepRef({ chapter: chapter.id, step: step.id })];
    if (!at) return null;
    range = { start, end: { run: runWithStepActs(start, step), at } };
  }
  return range;
}

/**
 * Returns the run with the step's acts applied at the step's start. If the step has acts, any later
 * interventions are discarded.
 */
export function runWithStepActs({ run, at }: PositionedRun, { action }: ChapterStep): Run {
  if (!action.acts?.length) return run;
  const past = { ...run, interventions: interventionsUpTo(run, at) };
  return withActs(past, at, action.acts);
}

/** True once the world is at or past a position, or has no event left to process before it. */
export const hasReachedPosition = (world: World, position: Position): boolean =>
  comparePositions(world.position, position) >= 0 || !world.hasEventBy(position);
