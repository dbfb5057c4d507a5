import type { Chapter } from '../steps/step.ts';
import { termsUsedIn } from './explained.ts';
import { isTerm, type TermKey } from './glossary.ts';
import { termsIn, textsOf } from './step-texts.ts';

const textsOfChapter = ({ steps }: Chapter): readonly string[] => steps.flatMap(textsOf);

/** The terms that a chapter uses and an earlier chapter introduces, in the order of their introduction. */
export function prerequisiteTerms(
  chapter: Chapter,
  chapters: readonly Chapter[],
): readonly TermKey[] {
  const used = new Set(textsOfChapter(chapter).flatMap(termsUsedIn));
  const earlier = chapters.slice(0, chapters.indexOf(chapter));
  const introduced = new Set(earlier.flatMap(textsOfChapter).flatMap(termsIn));
  return [...introduced].filter(isTerm).filter((term) => used.has(term));
}
