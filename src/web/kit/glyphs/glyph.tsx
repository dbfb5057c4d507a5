import styles from './glyph.module.css';

/**
 * The diagram's glyphs as SVG paths on a 16 × 16 grid. They are distinguished by shape first and by
 * color second.
 */
const SHAPES: Readonly<Record<string, { readonly d: string; readonly style: string }>> = {
  redo: { d: 'M3 3h10v10H3z', style: 'redo' },
  undo: { d: 'M1.5 8L7 3h7v10H7z', style: 'redo' },
  stream: { d: 'M3.5 3.5h9v9h-9z', style: 'stream' },
  ack: { d: 'M8 3a5 5 0 1 0 0 10a5 5 0 1 0 0-10z', style: 'ack' },
  durable: { d: 'M8 1.5l5.6 3.25v6.5L8 14.5l-5.6-3.25v-6.5z', style: 'durable' },
  'page-request': { d: 'M3 3l10 5-10 5z', style: 'page-request' },
  page: { d: 'M4 2h5l3 3v9H4zM9 2v3h3', style: 'page' },
  gossip: { d: 'M8 2l6 6-6 6-6-6z', style: 'gossip' },
  recovery: { d: 'M8 2l5.2 3v6L8 14l-5.2-3V5z', style: 'open' },
  'recovery-answer': { d: 'M8 2l5.2 3v6L8 14l-5.2-3V5z', style: 'durable' },
  hydration: { d: 'M2.5 5.5h8v8h-8zM5.5 5V2.5h8v8H11', style: 'page' },
  backup: { d: 'M2.5 5.5h8v8h-8zM5.5 5V2.5h8v8H11', style: 'open' },
  heartbeat: { d: 'M8 6.5a1.5 1.5 0 1 0 0 3a1.5 1.5 0 1 0 0-3z', style: 'open' },
  order: { d: 'M4 3l6 5-6 5', style: 'open' },
  refused: { d: 'M8 2.5a5.5 5.5 0 1 0 0 11a5.5 5.5 0 1 0 0-11zM4.8 8h6.4', style: 'fail-thin' },
  cancelled: { d: 'M1.5 4.5h13v7h-13zM3 11.5l4-7M7 11.5l4-7M11 11.5l3.5-6', style: 'fail-thin' },
  joining: { d: 'M2.5 4.5h11v7h-11z', style: 'joining' },
  suspected: { d: 'M2.5 4.5h11v7h-11z', style: 'suspected' },
  damaged: { d: 'M8 2.5L14.5 13.5h-13zM8 6.5v3.5M8 11.8v.1', style: 'fail-thin' },
  fail: { d: 'M3.5 3.5l9 9M12.5 3.5l-9 9', style: 'fail' },
};

/** Returns a glyph's SVG path and style name, or null if there is no such glyph. */
export const glyphShape = (name: string): { readonly d: string; readonly style: string } | null =>
  SHAPES[name] ?? null;

export const hasGlyphShape = (name: string): boolean => name in SHAPES;

/**
 * Renders one of the diagram's glyphs. It is hidden from screen readers because the adjacent text
 * has the same meaning.
 */
export function SceneGlyph({ name }: { readonly name: string }) {
  const shape = SHAPES[name];
  if (!shape) return null;
  return (
    <svg className={styles['glyph']} viewBox="0 0 16 16" aria-hidden="true">
      <path className={styles[shape.style]} d={shape.d} />
    </svg>
  );
}
