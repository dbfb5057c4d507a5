import { Check } from 'lucide-react';
import { openPuzzle, puzzleProgressKey } from '../../../app/story/puzzle-session.ts';
import { PUZZLES } from '../../../lessons/puzzles/puzzles.ts';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import styles from './story-list-page.module.css';
import storyStyles from './story-panel.module.css';

/** Lists the puzzles and marks the solved ones. */
export function PuzzleList() {
  const page = usePage();
  const completed = useAppState((state) => state.settings.story.done);
  return (
    <>
      <p>
        Each puzzle gives you a goal and a few rules, and the simulator checks your solution. Try as
        often as you like.
      </p>
      <ol className={styles['puzzles']}>
        {PUZZLES.map((puzzle) => (
          <li key={puzzle.id}>
            <button
              type="button"
              className={storyStyles['chapter']}
              onClick={() => openPuzzle(page, puzzle)}
            >
              <span className={storyStyles['number']}>{PUZZLES.indexOf(puzzle) + 1}</span>
              <span>
                <span className={storyStyles['title']}>{puzzle.title}</span>
                <span className={storyStyles['subtitle']}>{puzzle.goal}</span>
              </span>
              {completed.includes(puzzleProgressKey(puzzle)) ? (
                <Check className={storyStyles['icon']} data-success aria-label="solved" />
              ) : null}
            </button>
          </li>
        ))}
      </ol>
    </>
  );
}
