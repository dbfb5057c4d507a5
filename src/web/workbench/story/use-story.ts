import { useCallback, useEffect, useState } from 'react';
import type { ActiveStoryStep } from '../../../app/store/story.ts';
import type { StoryController } from '../../../app/story/story-controller.ts';
import { chapterNumberOf } from '../../../lessons/chapters/chapter-number.ts';
import type { Chapter, StoryStep } from '../../../lessons/steps/step.ts';
import { useAppState, usePage } from '../hooks/page.ts';

interface StoryControllerState {
  /** Null until its chapters are there. */
  readonly controller: StoryController | null;
  /** They could not be had. */
  readonly failed: boolean;
  retry(): void;
}

/** The storyteller, as soon as somebody has its chapters loaded. */
export function useStoryController(): StoryControllerState {
  const { story } = usePage();
  const [controller, setController] = useState<StoryController | null>(null);
  const [failed, setFailed] = useState(false);
  const retry = useCallback(() => {
    setFailed(false);
    void story.load().then((loaded) => {
      setController(loaded);
      setFailed(loaded === null);
    });
  }, [story]);
  // Somebody else may have them loaded: a command, or a link.
  const isOpen = useAppState((state) => state.story !== null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a step that is open says that they are there.
  useEffect(retry, [retry, isOpen]);
  return { controller, failed, retry };
}

/** The step somebody is at, its number from 0, and its chapter with the number readers know it by. */
export interface CurrentStoryStep {
  readonly progress: ActiveStoryStep;
  readonly chapter: Chapter;
  readonly chapterNumber: number;
  readonly step: StoryStep;
  readonly stepIndex: number;
}

/** Null while nobody reads. */
export function useCurrentStoryStep(controller: StoryController | null): CurrentStoryStep | null {
  const progress = useAppState((state) => state.story);
  if (!progress || !controller) return null;
  const chapter = controller.chapters.find(({ id }) => id === progress.chapter);
  const stepIndex = chapter?.steps.findIndex(({ id }) => id === progress.step) ?? -1;
  const step = chapter?.steps[stepIndex];
  return chapter && step
    ? { progress, chapter, chapterNumber: chapterNumberOf(chapter), step, stepIndex }
    : null;
}
