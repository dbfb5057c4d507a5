import { Fragment, useMemo } from 'react';
import { prerequisiteTerms } from '../../../lessons/glossary/chapter-terms.ts';
import { GLOSSARY, type GlossaryEntry, type TermKey } from '../../../lessons/glossary/glossary.ts';
import type { Chapter } from '../../../lessons/steps/step.ts';
import styles from './chapter-terms.module.css';
import type { CurrentStoryStep } from './use-story.ts';

interface TermsProps {
  readonly terms: readonly TermKey[];
}

/**
 * Returns the terms from earlier chapters that a reader starting at this chapter needs. Empty
 * except on the chapter's first step.
 */
export function useChapterTerms(
  { chapter, stepIndex }: CurrentStoryStep,
  chapters: readonly Chapter[],
): readonly TermKey[] {
  return useMemo(
    () => (stepIndex === 0 ? prerequisiteTerms(chapter, chapters) : []),
    [chapter, chapters, stepIndex],
  );
}

export const prerequisiteTermsLabel = (terms: readonly TermKey[]): string =>
  `Terms from earlier chapters (${terms.length})`;

/** A collapsible list of term definitions, initially collapsed. */
export function ChapterTerms({ terms }: TermsProps) {
  if (terms.length === 0) return null;
  return (
    <details className={styles['terms']}>
      <summary>{prerequisiteTermsLabel(terms)}</summary>
      <TermDefinitions terms={terms} />
    </details>
  );
}

export function TermDefinitions({ terms }: TermsProps) {
  return (
    <dl className={styles['definitions']}>
      {terms.map((key) => {
        const { term, acronym, definition }: GlossaryEntry = GLOSSARY[key];
        return (
          <Fragment key={key}>
            <dt>{acronym ? `${term} (${acronym})` : term}</dt>
            <dd>{definition}</dd>
          </Fragment>
        );
      })}
    </dl>
  );
}
