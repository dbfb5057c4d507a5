import { useCallback, useEffect, useState } from 'react';
import type { ActiveStoryStep } from '../../../app/store/story.ts';
import type { StoryController } from '../../../app/story/story-controller.ts';
import { chapterNumberOf } from '../../../lessons/chapters/chapter-number.ts';
import type { Chapter, StoryStep } from '../../../lessons/steps/step.ts';
import { useAppState, usePage } from '../../kit/hooks/page.ts';

interface StoryControllerState {
  /** The controller, or null until the chapters have loaded. */
  readonly controller: StoryController | null;
  /** True if the chapters failed to load. */
  readonly failed: boolean;
  retry(): void;
}

/** Loads the story's chapters and returns the `StoryController` once they are available. */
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
  // Retry when a step opens. Even if loading failed here, a command or a link may have loaded the
  // story since.
  const isOpen = useAppState((state) => state.story !== null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: an open step implies that the chapters have loaded.
  useEffect(retry, [retry, isOpen]);
  return { controller, failed, retry };
}

/**
 * The step that the user is reading. `stepIndex` is its zero-based index in the chapter, and
 * `chapterNumber` is the number shown to readers.
 */
export interface CurrentStoryStep {
  readonly progress: ActiveStoryStep;
  readonly chapter: Chapter;
  readonly chapterNumber: number;
  readonly step: StoryStep;
  readonly stepIndex: number;
}

/** Returns the current step, or null if no step is open or the story has not loaded. */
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
