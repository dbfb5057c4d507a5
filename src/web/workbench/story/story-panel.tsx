import { RotateCcw } from 'lucide-react';
import { STORY_LOAD_ERROR } from '../../../app/story/story-loader.ts';
import { useAppState } from '../hooks/page.ts';
import { Button } from '../kit/button.tsx';
import { lazyComponent } from '../kit/lazy-component.tsx';
import { QuestionList } from './question-list.tsx';
import { StepPanel } from './step-panel.tsx';
import styles from './story-panel.module.css';
import { useCurrentStoryStep, useStoryController } from './use-story.ts';

const StoryListPage = lazyComponent(
  async () => (await import('./story-list-page.tsx')).StoryListPage,
);

/** The step somebody is at, or the questions, or one of the other lists. */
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
  // They need no chapters.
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
