/**
 * The story panel: the UI for the guided tour, the twelve questions and the puzzles. A story has
 * chapters, each made of steps; a `StoryController`, loaded on demand by `use-story.ts`, drives the
 * run through them. `step-panel.tsx` renders the current step, and `landing-story.tsx` does the
 * same on the landing page. When no step is open, the panel shows `question-list.tsx` or a page
 * from `story-list-page.tsx`. `story-text.tsx` renders prose with glossary terms and values from
 * the run.
 */
import { RotateCcw } from 'lucide-react';
import { STORY_LOAD_ERROR } from '../../../app/story/story-loader.ts';
import { Button } from '../../kit/button.tsx';
import { useAppState } from '../../kit/hooks/page.ts';
import { QuestionList } from './question-list.tsx';
import { StepPanel } from './step-panel.tsx';
import { StoryListPage } from './story-list-page.tsx';
import styles from './story-panel.module.css';
import { useCurrentStoryStep, useStoryController } from './use-story.ts';

/**
 * Shows the current story step if one is open, and otherwise the question list or another list
 * page.
 */
export function StoryPanel() {
  return (
    <div className={styles['story']}>
      <StoryContent />
    </div>
  );
}

function StoryContent() {
  const { controller, failed, retry } = useStoryController();
  const current = useCurrentStoryStep(controller);
  const page = useAppState((state) => state.storyPage);
  const isStoryOpen = useAppState((state) => state.story !== null);
  if (controller && current) return <StepPanel current={current} controller={controller} />;
  // The question list does not need the chapters, so it can render before they load.
  if (page === 'questions' && !isStoryOpen) return <QuestionList />;
  if (controller)
    return (
      <StoryListPage
        page={page === 'questions' ? 'chapters' : page}
        chapters={controller.chapters}
      />
    );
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
