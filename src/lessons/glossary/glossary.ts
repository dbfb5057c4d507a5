/**
 * The glossary, and the markup that links lesson text to it.
 *
 * Entries are grouped by topic in the log, storage, instance, operations and measurement term files.
 * Lesson text marks a term as [[term]] or [[label|term]], which `prose.ts` parses, and `auto-terms.ts`
 * marks the terms that the author left unmarked. `term-introduction.ts` finds
 * where a chapter introduces each term.
 */
import { INSTANCE_TERMS } from './instance-terms.ts';
import { LOG_TERMS } from './log-terms.ts';
import { MEASUREMENT_TERMS } from './measurement-terms.ts';
import { OPERATIONS_TERMS } from './operations-terms.ts';
import { STORAGE_TERMS } from './storage-terms.ts';

export type { GlossaryEntry } from './entry.ts';

/**
 * All glossary entries. The keys appear in `data-term` attributes and in URLs, so they must not
 * change.
 */
export const GLOSSARY = {
  ...LOG_TERMS,
  ...STORAGE_TERMS,
  ...INSTANCE_TERMS,
  ...OPERATIONS_TERMS,
  ...MEASUREMENT_TERMS,
};

export type TermKey = keyof typeof GLOSSARY;

export const isTermKey = (term: string): term is TermKey => Object.hasOwn(GLOSSARY, term);

/** Returns the ID of a term's anchor on the glossary page. */
export const glossaryAnchor = (term: TermKey): string =>
  `word-${term.toLowerCase().replace(/[^a-z0-9]+/g, '-')}`;
