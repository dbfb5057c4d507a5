import type { TermKey } from '../../../lessons/glossary/glossary.ts';

interface TermHighlight {
  /** The name of the diagram symbol to show next to the term, if any. */
  readonly glyph: string | null;
  /**
   * The diagram elements to highlight: an entity kind ("node") or a single entity ("instance:W").
   */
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

/** Returns the glyph and diagram highlights for a glossary term. */
export const termHighlightOf = (term: TermKey): TermHighlight =>
  TERM_HIGHLIGHTS[term] ?? NO_HIGHLIGHT;
