import { Check, Lightbulb, Link, List, RotateCcw, Target, X } from 'lucide-react';
import { restartPuzzle } from '../../../app/story/puzzling.ts';
import type { PuzzleVerdict } from '../../../lessons/puzzles/judge.ts';
import type { Puzzle } from '../../../lessons/puzzles/puzzle.ts';
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import { useCommand, usePage, useSummary } from '../hooks/page.ts';
import { Button } from '../kit/button.tsx';
import styles from './pages.module.css';
import { Prose } from './prose.tsx';
import story from './story.module.css';
import { useJudgement } from './use-judgement.ts';

interface PuzzlePanelProps {
  readonly puzzle: Puzzle;
  readonly hints: number;
}

/** A puzzle that is open: what to bring about, what may not be, and how it stands. */
export function PuzzlePanel({ puzzle, hints }: PuzzlePanelProps) {
  const page = usePage();
  const { setPuzzle } = page.store.getState();
  const { judgement, check } = useJudgement(puzzle);
  return (
    <div className={styles['puzzle']}>
      <p className={styles['goal']}>
        <Target className={story['icon']} aria-hidden="true" />{' '}
        <span>
          <Prose text={puzzle.goal} />
        </span>
      </p>
      <section aria-labelledby="puzzle-rules">
        <h3 id="puzzle-rules">Rules</h3>
        <ul className={styles['rules']}>
          {puzzle.rules.map(({ id, message }) => (
            <li key={id} data-broken={judgement?.violation?.rule === id || undefined}>
              <Prose text={message} after={puzzle.goal} />
            </li>
          ))}
        </ul>
      </section>
      <Outcome judgement={judgement} />
      <div className={styles['buttons']}>
        <Button kind="primary" icon={Check} onClick={check}>
          Check
        </Button>
        <Button icon={RotateCcw} onClick={() => restartPuzzle(page, puzzle)}>
          Start over
        </Button>
        <Button icon={List} onClick={() => setPuzzle(null)}>
          All puzzles
        </Button>
      </div>
      <Hints puzzle={puzzle} hints={hints} />
    </div>
  );
}

/** How the run stands, said as soon as it changes. */
function Outcome({ judgement }: { readonly judgement: PuzzleVerdict | null }) {
  const copyLink = useCommand('copy-link');
  const solved = judgement?.solvedAt ?? null;
  const plays = useSummary(({ state }) => state === 'playing');
  return (
    <div className={styles['outcome']}>
      <p role="status" data-solved={solved !== null || undefined}>
        {solved ? <Check className={story['icon']} data-good aria-hidden="true" /> : null}
        {judgement?.violation ? <X className={story['icon']} aria-hidden="true" /> : null}{' '}
        {judgement ? sentenceOf(judgement, plays) : ''}
      </p>
      {solved ? (
        <Button icon={Link} onClick={() => void copyLink.run()}>
          Copy link to my solution
        </Button>
      ) : null}
    </div>
  );
}

function sentenceOf({ solvedAt, violation }: PuzzleVerdict, plays: boolean): string {
  if (solvedAt) return `Solved at ${formatClockTime(solvedAt.timeUs)}, with no rules broken.`;
  if (!violation && plays)
    return 'The simulation is running. Pause it or click Check to see the result.';
  if (!violation)
    return 'Not solved yet, and no rules broken. You may need to let the simulation run longer.';
  if (violation.rule === null) return `${violation.message} Start over to try the puzzle.`;
  return `Rule broken at ${formatClockTime(violation.at.timeUs)}: ${violation.message} Undo your action, or start over.`;
}

function Hints({ puzzle, hints }: PuzzlePanelProps) {
  const { setPuzzle } = usePage().store.getState();
  const left = puzzle.hints.length - hints;
  return (
    <section aria-labelledby="puzzle-hints" className={styles['hints']}>
      <h3 id="puzzle-hints">Hints</h3>
      <ol aria-live="polite">
        {puzzle.hints.slice(0, hints).map((hint) => (
          <li key={hint}>
            <Prose text={hint} after={puzzle.goal} />
          </li>
        ))}
      </ol>
      <Button
        icon={Lightbulb}
        aria-disabled={left === 0}
        onClick={() => left > 0 && setPuzzle({ id: puzzle.id, hintsShown: hints + 1 })}
      >
        {left === 0 ? 'No more hints' : `Show a hint (${left} left)`}
      </Button>
    </section>
  );
}
