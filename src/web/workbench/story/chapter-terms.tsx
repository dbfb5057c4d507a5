import { Fragment, useMemo } from 'react';
import { prerequisiteTerms } from '../../../lessons/glossary/chapter-terms.ts';
import { GLOSSARY, type GlossaryEntry, type TermKey } from '../../../lessons/glossary/glossary.ts';
import type { Chapter } from '../../../lessons/steps/step.ts';
import styles from './chapter-terms.module.css';
import type { CurrentStoryStep } from './use-story.ts';

interface TermsProps {
  readonly terms: readonly TermKey[];
}

/** The terms that a reader who starts at this chapter needs. Only its first step lists them. */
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

/** The definitions, collapsed to one line until the reader opens them. */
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
