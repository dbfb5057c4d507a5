import type { ColorName } from '../../../graphics/scene/theme/tokens.ts';

export interface Glyph {
  /** An SVG path on a 16 × 16 grid. */
  readonly d: string;
  readonly stroke: ColorName;
  readonly width?: number;
  readonly dash?: readonly number[];
  readonly fill?: ColorName;
  readonly fillOpacity?: number;
}

export const GLYPH_PX = 16;
export const GLYPH_STROKE_PX = 1.75;

const REDO = { fill: 'redo', stroke: 'redoStroke', width: 1.5 } as const;
const DURABLE = { fill: 'ack', fillOpacity: 0.3, stroke: 'ackStroke', width: 2 } as const;

/** The diagram's messages. They are distinguished by shape first and by color second. */
export const GLYPHS = {
  redo: { d: 'M3 3h10v10H3z', ...REDO },
  undo: { d: 'M1.5 8L7 3h7v10H7z', ...REDO },
  stream: { d: 'M3.5 3.5h9v9h-9z', stroke: 'redoStroke', width: 2, dash: [2, 1.5] },
  ack: { d: 'M8 3a5 5 0 1 0 0 10a5 5 0 1 0 0-10z', stroke: 'ackStroke', width: 2.25 },
  durable: { d: 'M8 1.5l5.6 3.25v6.5L8 14.5l-5.6-3.25v-6.5z', ...DURABLE },
  'page-request': { d: 'M3 3l10 5-10 5z', fill: 'page', stroke: 'pageStroke' },
  page: { d: 'M4 2h5l3 3v9H4zM9 2v3h3', stroke: 'pageStroke' },
  gossip: { d: 'M8 2l6 6-6 6-6-6z', fill: 'gossip', stroke: 'gossipStroke' },
  recovery: { d: 'M8 2l5.2 3v6L8 14l-5.2-3V5z', stroke: 'muted' },
  'recovery-answer': { d: 'M8 2l5.2 3v6L8 14l-5.2-3V5z', ...DURABLE },
  hydration: { d: 'M2.5 5.5h8v8h-8zM5.5 5V2.5h8v8H11', stroke: 'pageStroke' },
  backup: { d: 'M2.5 5.5h8v8h-8zM5.5 5V2.5h8v8H11', stroke: 'muted' },
  heartbeat: { d: 'M8 6.5a1.5 1.5 0 1 0 0 3a1.5 1.5 0 1 0 0-3z', stroke: 'muted' },
  order: { d: 'M4 3l6 5-6 5', stroke: 'muted' },
  refused: { d: 'M8 2.5a5.5 5.5 0 1 0 0 11a5.5 5.5 0 1 0 0-11zM4.8 8h6.4', stroke: 'failText' },
  fail: { d: 'M3.5 3.5l9 9M12.5 3.5l-9 9', stroke: 'failText', width: 2.5 },
} satisfies Record<string, Glyph>;
