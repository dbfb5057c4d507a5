import { RotateCcw } from 'lucide-react';
import { STORY_LOAD_ERROR } from '../../../app/story/story-shelf.ts';
import { useApp } from '../hooks/page.ts';
import { Button } from '../kit/button.tsx';
import { loadedLater } from '../kit/later.tsx';
import { Questions } from './questions.tsx';
import { StepPanel } from './step-panel.tsx';
import styles from './story.module.css';
import { useReading, useStoryteller } from './use-story.ts';

const Pages = loadedLater(async () => (await import('./pages.tsx')).Pages);

/** The step somebody is at, or the questions, or one of the other lists. */
export function Story() {
  return (
    <div className={styles['story']}>
      <Shown />
    </div>
  );
}

function Shown() {
  const { controller, failed, tryAgain } = useStoryteller();
  const reading = useReading(controller);
  const page = useApp((state) => state.storyPage);
  const isRead = useApp((state) => state.story !== null);
  if (controller && reading) return <StepPanel reading={reading} controller={controller} />;
  // They need no chapters.
  if (page === 'questions' && !isRead) return <Questions />;
  if (controller)
    return <Pages page={page === 'questions' ? 'chapters' : page} chapters={controller.chapters} />;
  if (!failed) return <div aria-busy="true" />;
  return (
    <div className={styles['page']}>
      <p>{STORY_LOAD_ERROR}</p>
      <Button icon={RotateCcw} onClick={tryAgain}>
        Try again
      </Button>
    </div>
  );
}
