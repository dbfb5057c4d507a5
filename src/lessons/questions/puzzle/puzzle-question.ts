/** Plays a puzzle as a question. Its only slider step is the number of hints that the reader has seen. */
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import { judgePuzzleRun, lookaheadPosition } from '../../puzzles/judge.ts';
import type { Puzzle } from '../../puzzles/puzzle.ts';
import { PUZZLES } from '../../puzzles/puzzles.ts';
import type { StepName } from '../../steps/step-ref.ts';
import { createQuestionRenderer } from '../cluster-renderer.ts';
import { PUZZLE_PREFIX } from '../names.ts';
import type { Question, QuestionAction, QuestionCaption, QuestionMoment } from '../question.ts';

/** Plays half a second of simulated time in ten seconds of real time. */
const RATE_US = 50_000;
const CHECK_RATE_US = 500_000;

function puzzleCaption(puzzle: Puzzle, name: StepName, moment: QuestionMoment): QuestionCaption {
  const { run, position, sliderSteps } = moment;
  const verdict = moment.computeInBackground(() => judgePuzzleRun(puzzle, run, position));
  const restart: QuestionAction = { label: 'Start over', opensLesson: name };
  const more = puzzle.rules.map(({ message }) => message);
  if (verdict?.solvedAt) {
    const headline = `Solved at ${formatClockTime(verdict.solvedAt.timeUs)}, with no rules broken.`;
    return { headline, detail: puzzle.goal, isAnswered: true, otherActions: [restart] };
  }
  if (verdict?.violation)
    return { headline: 'That breaks a rule.', detail: verdict.violation.message, action: restart };
  const hintCount = Math.min(sliderSteps[0] ?? 0, puzzle.hints.length);
  const hint: QuestionAction = { label: 'Hint', sliderSteps: [hintCount + 1] };
  const timeoutUs = lookaheadPosition(run, position).timeUs - position.timeUs;
  return {
    headline: puzzle.goal,
    detail: puzzle.hints[hintCount - 1] ?? more.join(' '),
    more,
    action: { label: 'Check', until: { matches: () => false, timeoutUs, rateUs: CHECK_RATE_US } },
    otherActions: hintCount < puzzle.hints.length ? [hint, restart] : [restart],
  };
}

export function findPuzzleQuestion(name: StepName): Question | null {
  const puzzle = PUZZLES.find(({ id }) => PUZZLE_PREFIX + id === name);
  if (!puzzle) return null;
  const { id, title } = puzzle;
  return {
    chapter: { id, title, step: name, steps: [{ name, title }] },
    opening: () => ({ ...puzzle.opening, rateUs: RATE_US }),
    caption: (moment) => puzzleCaption(puzzle, name, moment),
    createRenderer: (measure) =>
      createQuestionRenderer(measure, ({ view }) => ({
        show: view.groups.length > 1 ? ['segments'] : [],
      })),
  };
}
