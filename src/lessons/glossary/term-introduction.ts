import { CHAPTERS } from '../chapters/chapters.ts';
import type { TermKey } from './glossary.ts';
import { markedTermsIn, stepTexts } from './step-texts.ts';

/** Returns the first step of a chapter that marks a term, or null if no step marks it. */
export function findTermIntroduction(term: TermKey) {
  for (const chapter of CHAPTERS) {
    const step = chapter.steps.find((each) =>
      stepTexts(each).flatMap(markedTermsIn).includes(term),
    );
    if (step) return { chapter, step };
  }
  return null;
}
