import type { Chapter } from '../steps/step.ts';
import { glossaryTermsUsedIn } from './auto-terms.ts';
import { isTermKey, type TermKey } from './glossary.ts';
import { markedTermsIn, stepTexts } from './step-texts.ts';

const chapterTexts = ({ steps }: Chapter): readonly string[] => steps.flatMap(stepTexts);

/**
 * Returns the terms that a chapter uses and that an earlier chapter introduces, in order of
 * introduction.
 */
export function prerequisiteTerms(
  chapter: Chapter,
  chapters: readonly Chapter[],
): readonly TermKey[] {
  const used = new Set(chapterTexts(chapter).flatMap(glossaryTermsUsedIn));
  const earlier = chapters.slice(0, chapters.indexOf(chapter));
  const introduced = new Set(earlier.flatMap(chapterTexts).flatMap(markedTermsIn));
  return [...introduced].filter(isTermKey).filter((term) => used.has(term));
}
