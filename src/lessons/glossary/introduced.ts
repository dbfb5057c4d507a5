import { CHAPTERS } from '../chapters/chapters.ts';
import type { Chapter, StoryStep } from '../steps/step.ts';
import type { TermKey } from './glossary.ts';
import { termsIn, textsOf } from './step-texts.ts';

interface Introduction {
  readonly chapter: Chapter;
  readonly step: StoryStep;
}

/** The first step of the story that marks a word of the glossary; null for a word that the story does without. */
export function introducedIn(term: TermKey): Introduction | null {
  for (const chapter of CHAPTERS) {
    const step = chapter.steps.find((each) => textsOf(each).flatMap(termsIn).includes(term));
    if (step) return { chapter, step };
  }
  return null;
}
