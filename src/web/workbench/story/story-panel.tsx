/**
 * The Story panel shows the open chapter's step or the open puzzle, and otherwise leads to the
 * course. A `StoryController`, loaded on demand by `use-story.ts`, drives the run through a chapter.
 */
import { List, Play, RotateCcw } from 'lucide-react';
import { STORY_LOAD_ERROR } from '../../../app/story/story-loader.ts';
import { chapterNumberOf } from '../../../lessons/chapters/chapter-number.ts';
import { COURSE_TITLE } from '../../../lessons/course/outline.ts';
import type { Puzzle } from '../../../lessons/puzzles/puzzle.ts';
import { PUZZLES } from '../../../lessons/puzzles/puzzles.ts';
import { parseStepRef } from '../../../lessons/steps/step-ref.ts';
import { Button } from '../../kit/button.tsx';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import { PuzzlePanel } from './puzzle-panel.tsx';
import { StepPanel } from './step-panel.tsx';
import styles from './story-panel.module.css';
import { useHeadingFocus } from './use-heading-focus.ts';
import { useCurrentStoryStep, useStoryController } from './use-story.ts';

export function StoryPanel() {
  const isChapter = useAppState((state) => state.screen.kind === 'chapter');
  const puzzle = useAppState((state) => PUZZLES.find(({ id }) => id === state.puzzle?.id));
  return (
    <div className={styles['story']}>
      {isChapter ? <ChapterPage /> : null}
      {puzzle ? <PuzzlePage key={puzzle.id} puzzle={puzzle} /> : null}
      {isChapter || puzzle ? null : <IdlePage />}
    </div>
  );
}

function ChapterPage() {
  const { controller, failed, retry } = useStoryController();
  const current = useCurrentStoryStep(controller);
  if (controller && current) return <StepPanel current={current} controller={controller} />;
  if (!failed) return <div aria-busy="true" />;
  return (
    <div className={styles['page']}>
      <p>{STORY_LOAD_ERROR}</p>
      <Button icon={RotateCcw} onClick={retry}>
        Try again
      </Button>
    </div>
  );
}

function PuzzlePage({ puzzle }: { readonly puzzle: Puzzle }) {
  const hintsShown = useAppState((state) => state.puzzle?.hintsShown ?? 0);
  const heading = useHeadingFocus();
  return (
    <section className={styles['page']} aria-label={puzzle.title}>
      <h2 ref={heading} tabIndex={-1}>
        {puzzle.title}
      </h2>
      <PuzzlePanel puzzle={puzzle} hintsShown={hintsShown} />
    </section>
  );
}

function IdlePage() {
  const { story, store } = usePage();
  const last = parseStepRef(useAppState((state) => state.settings.story.last));
  return (
    <div className={styles['page']}>
      <h2>{COURSE_TITLE}</h2>
      <p>The course lists every question, with its chapters, puzzles and practice.</p>
      <Button
        icon={List}
        aria-haspopup="dialog"
        onClick={() => store.getState().openCourse('chapters')}
      >
        Open the course
      </Button>
      {last ? (
        <Button icon={Play} onClick={() => void story.open()}>
          {`Continue chapter ${chapterNumberOf({ id: last.chapter })}`}
        </Button>
      ) : null}
    </div>
  );
}
