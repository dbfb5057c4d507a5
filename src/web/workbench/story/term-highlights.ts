import type { TermKey } from '../../../lessons/glossary/glossary.ts';

interface TermHighlight {
  /** The mark of the stage that the word stands for. */
  readonly glyph: string | null;
  /** Kinds of things on the stage, as the page selects them. */
  readonly selectors: readonly string[];
}

const NO_HIGHLIGHT: TermHighlight = { glyph: null, selectors: [] };

const TERM_HIGHLIGHTS: Partial<Readonly<Record<TermKey, TermHighlight>>> = {
  'redo record': { glyph: 'redo', selectors: [] },
  LSN: { glyph: 'redo', selectors: [] },
  MTR: { glyph: 'redo', selectors: [] },
  acknowledgement: { glyph: 'ack', selectors: [] },
  'commit record': { glyph: 'redo', selectors: [] },
  VDL: { glyph: 'durable', selectors: [] },
  PGCL: { glyph: 'durable', selectors: [] },
  gossip: { glyph: 'gossip', selectors: [] },
  page: { glyph: 'page', selectors: [] },
  hydration: { glyph: 'hydration', selectors: [] },
  backup: { glyph: 'backup', selectors: [] },
  PG: { glyph: null, selectors: ['group'] },
  segment: { glyph: null, selectors: ['segment'] },
  node: { glyph: null, selectors: ['node'] },
  AZ: { glyph: null, selectors: ['zone'] },
  writer: { glyph: null, selectors: ['instance:W'] },
};

/** How a word of the glossary is marked in the text and pointed out on the stage. */
export const termHighlightOf = (term: TermKey): TermHighlight =>
  TERM_HIGHLIGHTS[term] ?? NO_HIGHLIGHT;
