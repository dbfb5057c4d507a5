/**
 * Plays a puzzle as a question. Its sliders hold the number of hints that the reader has seen, the
 * chosen tool, and whether the solution was shown.
 *
 * The run is judged up to the playhead whenever it pauses. Check also judges what the
 * moves will lead to, and moves the playhead only to a solution, so a miss costs the reader no time.
 */
import type { Run } from '../../../scenario/run.ts';
import { comparePositions, type Position } from '../../../sim/engine/time.ts';
import type { StepName } from '../../chapters/model/step-ref.ts';
import type {
  Question,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
} from '../../kit/question.ts';
import { PUZZLE_PREFIX } from '../../names.ts';
import { judgePuzzleRun, lookaheadPosition, type PuzzleVerdict } from '../../puzzles/judge.ts';
import type { Puzzle } from '../../puzzles/puzzle.ts';
import { PUZZLES } from '../../puzzles/puzzles.ts';
import { isSolutionShown, pauseAfterClick, puzzleMoves, showSolutionAction } from './moves.ts';
import { createPuzzleRenderer } from './puzzle-picture.ts';

/** Plays half a second of simulated time in ten seconds of real time. */
const RATE_US = 50_000;

const HEADLINES: Readonly<Record<PuzzleVerdict['is'], string>> = {
  solved: 'Solved.',
  unsolved: 'Not solved yet.',
  broken: 'That breaks a rule.',
  invalid: 'This run cannot be checked.',
};

const hintCountOf = ({ hints }: Puzzle, { sliderSteps }: QuestionMoment): number =>
  Math.min(Math.max(sliderSteps[0] ?? 0, 0), hints.length);

/** Holds the result of the reader's latest press of the Check button. */
class Check {
  readonly #puzzle: Puzzle;
  #latest: {
    readonly run: Run;
    readonly position: Position;
    readonly hintCount: number;
    verdict: PuzzleVerdict | 'running';
  } | null = null;

  constructor(puzzle: Puzzle) {
    this.#puzzle = puzzle;
  }

  *start(moment: QuestionMoment): Generator<void, Position | null, void> {
    const { run, position } = moment;
    const started = { run, position, hintCount: hintCountOf(this.#puzzle, moment) };
    this.#latest = { ...started, verdict: 'running' };
    const verdict = yield* judgePuzzleRun(this.#puzzle, run, lookaheadPosition(run, position));
    this.#latest = { ...started, verdict };
    return verdict.is === 'solved' ? verdict.at : null;
  }

  shownFrom(moment: QuestionMoment): Position | null {
    const result = this.resultAt(moment);
    const isUnsolved = result === 'running' || (result !== null && result.is !== 'solved');
    return isUnsolved ? (this.#latest?.position ?? null) : null;
  }

  /** Returns null once the reader has made another move, asked for a hint, or gone back from the goal. */
  resultAt(moment: QuestionMoment): PuzzleVerdict | 'running' | null {
    if (this.#latest?.run !== moment.run) return null;
    const { verdict, hintCount } = this.#latest;
    if (verdict === 'running') return verdict;
    if (verdict.is === 'solved')
      return comparePositions(verdict.at, moment.position) <= 0 ? verdict : null;
    return hintCount === hintCountOf(this.#puzzle, moment) ? verdict : null;
  }
}

/**
 * Judges the run up to the playhead. An unsolved puzzle gets no verdict until the reader presses
 * Check.
 */
function judgeSoFar(puzzle: Puzzle, moment: QuestionMoment): PuzzleVerdict | null {
  const { run, position } = moment;
  const verdict = moment.computeInBackground(() => judgePuzzleRun(puzzle, run, position));
  return verdict && verdict.is !== 'unsolved' ? verdict : null;
}

const checkAction = (check: Check, moment: QuestionMoment): QuestionAction =>
  check.resultAt(moment) === 'running'
    ? { label: 'Checking…' }
    : { label: 'Check', looksAhead: () => check.start(moment) };

const hasMoves = ({ opening }: Puzzle, { run }: QuestionMoment): boolean =>
  run.interventions.length > opening.run.interventions.length;

const SOLUTION_TEXT = { id: 'puzzle.solution', headline: 'Here is one solution.' };

function resultText({ is, explanation: detail }: PuzzleVerdict, isShown: boolean) {
  if (is === 'solved' && isShown)
    return { id: 'puzzle.shown', headline: 'That reaches the goal.', detail };
  return {
    id: `puzzle.${is}`,
    headline: HEADLINES[is],
    detail: is === 'unsolved' ? `Looking ahead: ${detail}` : detail,
  };
}

function puzzleCaption(
  puzzle: Puzzle,
  name: StepName,
  check: Check,
  moment: QuestionMoment,
): QuestionCaption {
  const hintCount = hintCountOf(puzzle, moment);
  const hints = puzzle.hints
    .slice(0, hintCount)
    .map((hint, i) => `Hint ${i + 1}/${puzzle.hints.length}: ${hint}`);
  const more = [
    puzzle.goal,
    `Rules: ${puzzle.rules.map(({ message }) => message).join(' ')}`,
    ...hints,
  ];
  const restart: QuestionAction = {
    label: 'Start over',
    opensLesson: name,
    ...(hintCount > 0 && { sliderSteps: [hintCount] }),
  };
  const hint: QuestionAction = {
    label: 'Hint',
    sliderSteps: [hintCount + 1, ...moment.sliderSteps.slice(1)],
  };
  const otherActions = hintCount < puzzle.hints.length ? [hint, restart] : [restart];
  const moves = puzzleMoves(puzzle, moment);
  const verdict = check.resultAt(moment) ?? judgeSoFar(puzzle, moment);
  const isShown = isSolutionShown(puzzle, moment);
  const solution = showSolutionAction(puzzle, moment);
  // The judge words a verdict from its own replay of the run, which may look ahead of this moment.
  const controls = { claim: {}, step: 'Moves', more, moves, otherActions };
  const withoutMoves = {
    ...controls,
    moves: { ...moves, tools: [], actions: [] },
    otherActions: [restart],
  };
  if (verdict === null || verdict === 'running') {
    const action = checkAction(check, moment);
    // The last hint spells the solution out.
    if (isShown) return { ...withoutMoves, ...SOLUTION_TEXT, detail: puzzle.hints[2], action };
    const { headline, detail } = puzzle;
    const goal = { ...controls, id: 'puzzle.goal', headline, detail: hints.at(-1) ?? detail };
    return hasMoves(puzzle, moment)
      ? { ...goal, action }
      : { ...goal, step: 'Goal', subject: puzzle.subject, action: solution };
  }
  const result = resultText(verdict, isShown);
  if (verdict.is === 'solved')
    // A solution that the main button has shown does not count as solved.
    return { ...withoutMoves, ...result, step: 'Result', isAnswered: !isShown };
  return { ...(verdict.is === 'unsolved' ? controls : withoutMoves), ...result, action: solution };
}

export function findPuzzleQuestion(name: StepName): Question | null {
  const puzzle = PUZZLES.find(({ id }) => PUZZLE_PREFIX + id === name);
  if (!puzzle) return null;
  const { id, title } = puzzle;
  const check = new Check(puzzle);
  return {
    steps: ['Goal', 'Moves', 'Result'],
    chapter: { id, title, step: name, steps: [{ name, title }] },
    opening: () => ({ ...puzzle.opening, rateUs: RATE_US }),
    lookahead: check,
    pauseAfter: pauseAfterClick,
    caption: (moment) => puzzleCaption(puzzle, name, check, moment),
    createRenderer: (measure) => createPuzzleRenderer(puzzle, measure),
  };
}
