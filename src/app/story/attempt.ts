import type { Chapter, StoryStep } from '../../lessons/steps/step.ts';
import { type StoryStepRange, stepRangeOf } from '../../lessons/steps/way.ts';
import { deepEqual } from '../../scenario/plain.ts';
import { interventionsUpTo, type Run } from '../../scenario/run.ts';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import { comparePositions, endOfInstant, type Position } from '../../sim/engine/time.ts';
import { RunReader } from '../reading/run-reader.ts';
import { StepReader } from './step-reader.ts';

/** Where a step came true, and what had been done by then. */
interface Met {
  readonly at: Position;
  readonly past: readonly Intervention[];
}

/** Somebody at a step: since when, and how far it has come. */
export interface Attempt {
  readonly chapter: Chapter;
  readonly number: number;
  readonly step: StoryStep;
  readonly span: StoryStepRange;
  /** What happened up to here is not the step's. */
  readonly since: Position;
  /** So many interventions had been made by then. */
  readonly before: number;
  readonly reader: RunReader<StepReader>;
  readonly looked: Set<string>;
  /** Null before it has come true. */
  met: Met | null;
}

/** At a step of that number: from where it begins by itself, or on from a moment of a run. Null when there is none. */
export function attemptAt(
  chapter: Chapter,
  number: number,
  from: { readonly run: Run; readonly at: Position } | null,
): Attempt | null {
  const step = chapter.steps[number];
  const span = stepRangeOf(chapter, number);
  if (!step || !span) return null;
  const since = from?.at ?? span.start.at;
  return {
    chapter,
    number,
    step,
    span,
    since,
    before: interventionsUpTo(from?.run ?? span.start.run, since).length,
    reader: new RunReader(() => new StepReader(step, since)),
    looked: new Set(),
    met: null,
  };
}

/** What the step asks for and nobody has done since it began: all of it, or nothing. */
export function pendingStepActs({ step, before }: Attempt, run: Run): readonly Act[] {
  const { acts = [] } = step.action;
  const done = run.interventions.slice(before).map(({ act }) => act);
  const countIn = (all: readonly unknown[], act: unknown): number =>
    all.filter((each) => deepEqual(each, act)).length;
  return acts.every((act) => countIn(done, act) >= countIn(acts, act)) ? [] : acts;
}

/** What came true in that run at that moment. */
export const metIn = (run: Run, at: Position): Met => ({ at, past: interventionsUpTo(run, at) });

/** Whether everything that had been done by then is in a run still. */
export const isStillPast = ({ past }: Met, { interventions }: Run): boolean =>
  past.every((each, i) => deepEqual(interventions[i], each));

/** Whether a position lies before an attempt. The end of an instant has no number: nobody in that instant is before it. */
export const isBeforeAttempt = (position: Position, { since }: Attempt): boolean =>
  comparePositions(position, since) < 0 &&
  comparePositions(since, endOfInstant(position.timeUs)) !== 0;
