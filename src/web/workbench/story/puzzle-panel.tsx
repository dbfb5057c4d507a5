import { Check, Lightbulb, Link, List, RotateCcw, Target, X } from 'lucide-react';
import { restartPuzzle } from '../../../app/story/puzzle-session.ts';
import type { PuzzleVerdict } from '../../../lessons/puzzles/judge.ts';
import type { Puzzle } from '../../../lessons/puzzles/puzzle.ts';
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import { Button } from '../../kit/button.tsx';
import { useCommand, usePage, useRunSummary } from '../../kit/hooks/page.ts';
import styles from './story-list-page.module.css';
import storyStyles from './story-panel.module.css';
import { StoryText } from './story-text.tsx';
import { usePuzzleResult } from './use-puzzle-result.ts';

interface PuzzlePanelProps {
  readonly puzzle: Puzzle;
  readonly hintsShown: number;
}

/** Shows an open puzzle: its goal, rules, current result and hints. */
export function PuzzlePanel({ puzzle, hintsShown }: PuzzlePanelProps) {
  const page = usePage();
  const { setStoryPage } = page.store.getState();
  const { result, check } = usePuzzleResult(puzzle);
  return (
    <div className={styles['puzzle']}>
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
      <PuzzleResult result={result} />
      <div className={styles['buttons']}>
        <Button kind="primary" icon={Check} onClick={check}>
          Check
        </Button>
        <Button icon={RotateCcw} onClick={() => restartPuzzle(page, puzzle)}>
          Start over
        </Button>
        <Button icon={List} onClick={() => setStoryPage('puzzles')}>
          All puzzles
        </Button>
      </div>
      <PuzzleHints puzzle={puzzle} hintsShown={hintsShown} />
    </div>
  );
}

/** Shows the puzzle's result in a live region, so that screen readers announce changes. */
function PuzzleResult({ result }: { readonly result: PuzzleVerdict | null }) {
  const copyLink = useCommand('copy-link');
  const solved = result?.solvedAt ?? null;
  const isPlaying = useRunSummary(({ state }) => state === 'playing');
  return (
    <div className={styles['outcome']}>
      <p role="status" data-solved={solved !== null || undefined}>
        {solved ? <Check className={storyStyles['icon']} data-success aria-hidden="true" /> : null}
        {result?.violation ? <X className={storyStyles['icon']} aria-hidden="true" /> : null}{' '}
        {result ? describeResult(result, isPlaying) : ''}
      </p>
      {solved ? (
        <Button icon={Link} onClick={() => void copyLink.run()}>
          Copy link to my solution
        </Button>
      ) : null}
    </div>
  );
}

function describeResult({ solvedAt, violation }: PuzzleVerdict, isPlaying: boolean): string {
  if (solvedAt) return `Solved at ${formatClockTime(solvedAt.timeUs)}, with no rules broken.`;
  if (!violation && isPlaying)
    return 'The simulation is running. Pause it or click Check to see the result.';
  if (!violation)
    return 'Not solved yet, and no rules broken. You may need to let the simulation run longer.';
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
