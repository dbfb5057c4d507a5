import { Check, Lightbulb, Link, List, RotateCcw, Target, X } from 'lucide-react';
import { restartPuzzle } from '../../../app/story/puzzle-session.ts';
import type { Puzzle } from '../../../lessons/puzzles/puzzle.ts';
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import { Button } from '../../kit/button.tsx';
import { useCommand, usePage } from '../../kit/hooks/page.ts';
import styles from './puzzle-panel.module.css';
import { QuestionLink } from './question-link.tsx';
import storyStyles from './story-panel.module.css';
import { StoryText } from './story-text.tsx';
import { type PuzzleCheckState, usePuzzleResult } from './use-puzzle-result.ts';

interface PuzzlePanelProps {
  readonly puzzle: Puzzle;
  readonly hintsShown: number;
}

/** Shows an open puzzle: its goal, rules, current result and hints. */
export function PuzzlePanel({ puzzle, hintsShown }: PuzzlePanelProps) {
  const page = usePage();
  const { openCourse } = page.store.getState();
  const checkState = usePuzzleResult(puzzle);
  const { result } = checkState;
  return (
    <div className={styles['puzzle']}>
      <QuestionLink lessonId={puzzle.id} />
      <p className={styles['goal']}>
        <Target className={storyStyles['icon']} aria-hidden="true" />{' '}
        <span>
          <StoryText text={puzzle.goal} />
        </span>
      </p>
      <section aria-labelledby="puzzle-rules">
        <h3 id="puzzle-rules">Rules</h3>
        <ul className={styles['rules']}>
          {puzzle.rules.map(({ id, message }) => (
            <li key={id} data-broken={result?.violation?.rule === id || undefined}>
              <StoryText text={message} precedingText={puzzle.goal} />
            </li>
          ))}
        </ul>
      </section>
      <PuzzleResult state={checkState} />
      <div className={styles['buttons']}>
        <Button icon={RotateCcw} onClick={() => restartPuzzle(page, puzzle)}>
          Start over
        </Button>
        <Button icon={List} onClick={() => openCourse('puzzles')}>
          All puzzles
        </Button>
      </div>
      <PuzzleHints puzzle={puzzle} hintsShown={hintsShown} />
    </div>
  );
}

/** Shows the puzzle's result in a live region, so that screen readers announce changes. */
function PuzzleResult({ state }: { readonly state: PuzzleCheckState }) {
  const { result, check } = state;
  const copyLink = useCommand('copy-link');
  const solved = result?.solvedAt ?? null;
  return (
    <div className={styles['outcome']}>
      <p role="status" data-solved={solved !== null || undefined}>
        {solved ? <Check className={storyStyles['icon']} data-success aria-hidden="true" /> : null}
        {result?.violation ? <X className={storyStyles['icon']} aria-hidden="true" /> : null}{' '}
        {describeResult(state)}
      </p>
      <Button kind="primary" icon={Check} onClick={check}>
        Check
      </Button>
      {solved ? (
        <Button icon={Link} onClick={() => void copyLink.run()}>
          Copy link to my solution
        </Button>
      ) : null}
    </div>
  );
}

const CHECK_PROMPT = 'Make your changes, then click Check.';

function describeResult({ result, isRequested }: PuzzleCheckState): string {
  if (!result) return isRequested ? 'Running ahead…' : CHECK_PROMPT;
  const { solvedAt, violation } = result;
  if (solvedAt) return `Solved at ${formatClockTime(solvedAt.timeUs)}, with no rules broken.`;
  if (!violation)
    return isRequested
      ? 'Not solved: the simulation ran ahead and did not reach the goal.'
      : CHECK_PROMPT;
  if (violation.rule === null) return `${violation.message} Start over to try the puzzle.`;
  return `Rule broken at ${formatClockTime(violation.at.timeUs)}: ${violation.message} Undo your action, or start over.`;
}

function PuzzleHints({ puzzle, hintsShown }: PuzzlePanelProps) {
  const { setHintsShown } = usePage().store.getState();
  const remaining = puzzle.hints.length - hintsShown;
  return (
    <section aria-labelledby="puzzle-hints" className={styles['hints']}>
      <h3 id="puzzle-hints">Hints</h3>
      <ol aria-live="polite">
        {puzzle.hints.slice(0, hintsShown).map((hint) => (
          <li key={hint}>
            <StoryText text={hint} precedingText={puzzle.goal} />
          </li>
        ))}
      </ol>
      <Button
        icon={Lightbulb}
        aria-disabled={remaining === 0}
        onClick={() => remaining > 0 && setHintsShown(hintsShown + 1)}
      >
        {remaining === 0 ? 'No more hints' : `Show a hint (${remaining} left)`}
      </Button>
    </section>
  );
}
