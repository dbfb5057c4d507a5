import { INSTANCE_TERMS } from './instance-terms.ts';
import { LOG_TERMS } from './log-terms.ts';
import { MEASUREMENT_TERMS } from './measurement-terms.ts';
import { STORAGE_TERMS } from './storage-terms.ts';

export type { GlossaryEntry } from './entry.ts';

/** Every term that the app explains. The keys appear in `data-term` and in addresses, so they never change. */
export const GLOSSARY = { ...LOG_TERMS, ...STORAGE_TERMS, ...INSTANCE_TERMS, ...MEASUREMENT_TERMS };

export type TermKey = keyof typeof GLOSSARY;

export const isTermKey = (term: string): term is TermKey => Object.hasOwn(GLOSSARY, term);

/** A term's anchor on the glossary page. */
export const glossaryAnchor = (term: TermKey): string =>
  `word-${term.toLowerCase().replace(/[^a-z0-9]+/g, '-')}`;
