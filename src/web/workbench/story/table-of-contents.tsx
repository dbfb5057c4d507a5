import { Check, Play } from 'lucide-react';
import { puzzleProgressKey } from '../../../app/story/puzzle-session.ts';
import { chapterNumberOf } from '../../../lessons/chapters/chapter-number.ts';
import {
  chaptersWithPuzzles,
  describeStoryLength,
  PUZZLES_CHAPTER,
} from '../../../lessons/contents.ts';
import { PUZZLES } from '../../../lessons/puzzles/puzzles.ts';
import type { Chapter } from '../../../lessons/steps/step.ts';
import { formatStepRef } from '../../../lessons/steps/step-ref.ts';
import { Button } from '../../kit/button.tsx';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import styles from './story-panel.module.css';

/** Lists all chapters, including the puzzles chapter, with the user's progress. */
export function TableOfContents({ chapters }: { readonly chapters: readonly Chapter[] }) {
  const { story } = usePage();
  const { done, last } = useAppState((state) => state.settings.story);
  const hasStarted = last !== null;
  return (
    <>
      <p>
        A guided tour of Aurora in {describeStoryLength(chapters)}. You run the simulation at every
        step.
      </p>
      <Button kind="primary" icon={Play} onClick={() => void story.open()}>
        {hasStarted ? 'Continue the story' : 'Start the story'}
      </Button>
      <ol start={0} className={styles['chapters']}>
        {chaptersWithPuzzles(chapters).map((chapter) =>
          'steps' in chapter ? (
            <ChapterItem key={chapter.id} chapter={chapter} completed={done} />
          ) : (
            <PuzzlesItem key={chapter.id} completed={done} />
          ),
        )}
      </ol>
      <p>
        <a href="./transcript.html">Read the whole story on one page</a>, which you can print or
        search.
      </p>
    </>
  );
}

function ChapterItem({
  chapter,
  completed,
}: {
  readonly chapter: Chapter;
  readonly completed: readonly string[];
}) {
  const { story } = usePage();
  const [first] = chapter.steps;
  const isCompleted = chapter.steps.every(({ id }) =>
    completed.includes(formatStepRef({ chapter: chapter.id, step: id })),
  );
  return (
    <li>
      <button
        type="button"
        className={styles['chapter']}
        onClick={() => void story.open({ chapter: chapter.id, step: first.id })}
      >
        <span className={styles['number']}>{chapterNumberOf(chapter)}</span>
        <span>
          <span className={styles['title']}>{chapter.title}</span>
          <span className={styles['subtitle']}>{chapter.question}</span>
        </span>
        {isCompleted ? (
          <Check className={styles['icon']} data-success aria-label="completed" />
        ) : (
          <span className={styles['number']}>{chapter.minutes} min</span>
        )}
      </button>
    </li>
  );
}

function PuzzlesItem({ completed }: { readonly completed: readonly string[] }) {
  const { store } = usePage();
  const solved = PUZZLES.filter((puzzle) => completed.includes(puzzleProgressKey(puzzle))).length;
  return (
    <li>
      <button
        type="button"
        className={styles['chapter']}
        onClick={() => store.getState().setStoryPage('puzzles')}
      >
        <span className={styles['number']}>{chapterNumberOf(PUZZLES_CHAPTER)}</span>
        <span>
          <span className={styles['title']}>{PUZZLES_CHAPTER.title}</span>
          <span className={styles['subtitle']}>{PUZZLES_CHAPTER.question}</span>
        </span>
        {solved === PUZZLES.length ? (
          <Check className={styles['icon']} data-success aria-label="all solved" />
        ) : (
          <span className={styles['number']}>
            {solved} of {PUZZLES.length} solved
          </span>
        )}
      </button>
    </li>
  );
}
