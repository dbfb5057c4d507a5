import { useCallback, useEffect, useState } from 'react';
import type { ActiveStoryStep } from '../../../app/store/story.ts';
import type { StoryController } from '../../../app/story/storyteller.ts';
import { chapterNumberOf } from '../../../lessons/chapters/chapter-number.ts';
import type { Chapter, StoryStep } from '../../../lessons/steps/step.ts';
import { useApp, usePage } from '../hooks/page.ts';

interface Loading {
  /** Null until its chapters are there. */
  readonly controller: StoryController | null;
  /** They could not be had. */
  readonly failed: boolean;
  tryAgain(): void;
}

/** The storyteller, as soon as somebody has its chapters loaded. */
export function useStoryteller(): Loading {
  const { story } = usePage();
  const [controller, setController] = useState<StoryController | null>(null);
  const [failed, setFailed] = useState(false);
  const tryAgain = useCallback(() => {
    setFailed(false);
    void story.load().then((found) => {
      setController(found);
      setFailed(found === null);
    });
  }, [story]);
  // Somebody else may have them loaded: a command, or a link.
  const isOpen = useApp((state) => state.story !== null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a step that is open says that they are there.
  useEffect(tryAgain, [tryAgain, isOpen]);
  return { controller, failed, tryAgain };
}

/** The step somebody is at, its number from 0, and its chapter with the number readers know it by. */
export interface ReadingPlace {
  readonly now: ActiveStoryStep;
  readonly chapter: Chapter;
  readonly chapterNumber: number;
  readonly step: StoryStep;
  readonly stepNumber: number;
}

/** Null while nobody reads. */
export function useReading(controller: StoryController | null): ReadingPlace | null {
  const now = useApp((state) => state.story);
  if (!now || !controller) return null;
  const chapter = controller.chapters.find(({ id }) => id === now.chapter);
  const stepNumber = chapter?.steps.findIndex(({ id }) => id === now.step) ?? -1;
  const step = chapter?.steps[stepNumber];
  return chapter && step
    ? { now, chapter, chapterNumber: chapterNumberOf(chapter), step, stepNumber }
    : null;
}
