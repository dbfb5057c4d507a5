/** Plays a puzzle's reference solution for a reader who asks for it. */
import { deepEqual } from '../../../base/json-values.ts';
import type { Run } from '../../../scenario/run.ts';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';
import type { QuestionAction, QuestionMoment } from '../../kit/question.ts';
import type { Puzzle } from '../../puzzles/puzzle.ts';

/** This slider is set once the reader has asked for the solution. */
const SHOWN_SLIDER = 2;
const PLAYBACK_SECONDS = 3;
/** Playback goes on for this long after the last move, so that the picture shows it. */
const LINGER_US = 100;

function solutionRun({ opening: { run }, solution }: Puzzle): Run {
  const moves = solution.map(([ms, act]) => ({ at: endOfInstant(millis(ms)), act }));
  return { ...run, interventions: [...run.interventions, ...moves] };
}

/** Replaces the reader's attempt, which Undo restores. */
export function showSolutionAction(
  puzzle: Puzzle,
  { sliderSteps }: QuestionMoment,
): QuestionAction {
  const [run, { at }] = [solutionRun(puzzle), puzzle.opening];
  const endUs = millis(puzzle.solution.at(-1)?.[0] ?? 0) + LINGER_US;
  const timeoutUs = endUs - at.timeUs;
  const rateUs = Math.ceil(timeoutUs / PLAYBACK_SECONDS);
  return {
    label: 'Show a solution',
    reveals: true,
    opensRun: {
      run,
      at,
      rateUs,
      sliderSteps: Object.assign([...sliderSteps], { [SHOWN_SLIDER]: 1 }),
    },
    until: { matches: () => false, timeoutUs, rateUs, endUs },
  };
}

/** True if the run starts with the moves that the reader was shown, so solving it earns no credit. */
export const isSolutionShown = (puzzle: Puzzle, { run, sliderSteps }: QuestionMoment): boolean =>
  sliderSteps[SHOWN_SLIDER] === 1 &&
  solutionRun(puzzle).interventions.every((each, i) => deepEqual(each, run.interventions[i]));
