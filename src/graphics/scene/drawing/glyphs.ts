import type { FlightKind, FlightView } from '../../../sim/aurora/view/view.ts';
import type { SceneColors } from '../theme/scene-colors.ts';
import { crossLines, diamondCorners, rect } from './geometry.ts';
import { hexagonPath } from './hexagon.ts';
import type { Pen } from './pen.ts';

/**
 * The appearance of one kind of message. Shape, fill and line style distinguish the kinds without
 * relying on color.
 */
export interface MessageGlyphStyle {
  readonly shape:
    | 'square'
    | 'ring'
    | 'triangle'
    | 'page'
    | 'diamond'
    | 'pill'
    | 'check'
    | 'chevron'
    | 'bar'
    | 'hexagon'
    | 'sheets'
    | 'dot';
  readonly filled: boolean;
  readonly line: 'solid' | 'thin' | 'dotted';
  readonly color: 'redo' | 'ack' | 'page' | 'gossip' | 'fail' | 'plain';
  /** Half the glyph's width, in pixels. */
  readonly radiusPx: number;
}

export const MESSAGE_GLYPHS: Readonly<Record<FlightKind, MessageGlyphStyle>> = {
  redo: { shape: 'square', filled: true, line: 'solid', color: 'redo', radiusPx: 4.5 },
  ack: { shape: 'ring', filled: false, line: 'thin', color: 'ack', radiusPx: 4.5 },
  stream: { shape: 'square', filled: false, line: 'dotted', color: 'redo', radiusPx: 4 },
  feedback: { shape: 'chevron', filled: false, line: 'dotted', color: 'plain', radiusPx: 3.5 },
  'page-request': { shape: 'triangle', filled: true, line: 'solid', color: 'page', radiusPx: 5 },
  page: { shape: 'page', filled: true, line: 'solid', color: 'page', radiusPx: 6 },
  refusal: { shape: 'bar', filled: false, line: 'thin', color: 'fail', radiusPx: 5 },
  gossip: { shape: 'diamond', filled: false, line: 'dotted', color: 'gossip', radiusPx: 4.5 },
  'gossip-fill': { shape: 'diamond', filled: true, line: 'dotted', color: 'gossip', radiusPx: 5 },
  recovery: { shape: 'hexagon', filled: false, line: 'thin', color: 'plain', radiusPx: 5 },
  'recovery-answer': { shape: 'hexagon', filled: true, line: 'thin', color: 'ack', radiusPx: 4.5 },
  hydration: { shape: 'sheets', filled: true, line: 'solid', color: 'page', radiusPx: 6 },
  backup: { shape: 'sheets', filled: false, line: 'dotted', color: 'plain', radiusPx: 5 },
  heartbeat: { shape: 'dot', filled: true, line: 'thin', color: 'plain', radiusPx: 1.75 },
  order: { shape: 'chevron', filled: true, line: 'thin', color: 'plain', radiusPx: 4.5 },
  query: { shape: 'pill', filled: true, line: 'thin', color: 'plain', radiusPx: 5 },
  reply: { shape: 'check', filled: true, line: 'thin', color: 'ack', radiusPx: 5.5 },
};

/** The names of each hue's fill and stroke. */
const GLYPH_COLORS = {
  redo: ['redo', 'redoStroke'],
  ack: ['ack', 'ackStroke'],
  page: ['pageStroke', 'pageStroke'],
  gossip: ['gossip', 'gossipStroke'],
  fail: ['fail', 'failStroke'],
  plain: ['muted', 'muted'],
} as const;

export function glyphColors(colors: SceneColors, color: MessageGlyphStyle['color']) {
  const [fill, stroke] = GLYPH_COLORS[color];
  return { fill: colors[fill], stroke: colors[stroke] };
}

const PAGE_PATH = 'M-4 -6H2L5 -3V6H-4ZM2 -6V-3H5';
const TRIANGLE_PATH = 'M-4.2 -3.6H4.2L0 5Z';
const CHECK_PATH = 'M-2.6 0.2 -0.8 2.2 2.8 -2';

/** A reply's check mark means success, so an error is drawn as a rejection. */
export const glyphKindOf = ({ kind, isError }: FlightView): FlightKind =>
  isError ? 'refusal' : kind;

interface GlyphOptions {
  /** The size relative to the default. */
  readonly scale?: number;
  /** True if the message carries records that undo changes. */
  readonly isUndo?: boolean;
}

/** Draws the glyph centered on a point. */
export function drawGlyph(
  pen: Pen,
  kind: FlightKind,
  x: number,
  y: number,
  { scale = 1, isUndo = false }: GlyphOptions = {},
): void {
  const { colors } = pen;
  const glyph = MESSAGE_GLYPHS[kind];
  const { fill, stroke } = glyphColors(colors, glyph.color);
  const r = glyph.radiusPx * scale;
  const body = { fill: glyph.filled ? fill : colors.stage, stroke, width: 1.5 };
  switch (isUndo && glyph.shape === 'square' ? 'tag' : glyph.shape) {
    case 'tag': {
      // Redo that undoes a change points to the left.
      const tag = [x - r - 3, y, x - 1, y - r, x + r + 1, y - r, x + r + 1, y + r, x - 1, y + r];
      pen.polygon('glyph', 'flight', tag, body);
      break;
    }
    case 'square':
      pen.rect('glyph', 'flight', rect(x - r, y - r, 2 * r, 2 * r), 1.5, body);
      break;
    case 'ring':
      pen.circle('glyph', 'flight', x, y, r, { fill: colors.stage, stroke, width: 2.25 * scale });
      break;
    case 'triangle':
      pen.path('glyph', 'flight', TRIANGLE_PATH, [x, y, scale], body);
      break;
    case 'page':
      pen.path('glyph', 'flight', PAGE_PATH, [x, y, scale], { ...body, fill: colors.stage });
      break;
    case 'diamond':
      pen.polygon('glyph', 'flight', diamondCorners(x, y, r), body);
      break;
    case 'pill':
      pen.rect('glyph', 'flight', rect(x - r, y - 2.5, 2 * r, 5), 2.5, { fill });
      break;
    case 'check':
      pen.circle('glyph', 'flight', x, y, r, { fill });
      pen.path('check', 'mark', CHECK_PATH, [x, y, scale], { stroke: colors.onAck, width: 1.75 });
      break;
    case 'chevron':
      pen.poly('glyph', 'flight', [x + 2, y - r, x - 2, y, x + 2, y + r], { stroke, width: 1.75 });
      break;
    case 'hexagon':
      pen.path('glyph', 'flight', hexagonPath(r), [x, y, 1], body);
      break;
    case 'sheets':
      pen.rect('sheet-behind', 'mark', rect(x - r + 3, y - r, 2 * r - 3, 2 * r - 3), 1, {
        ...body,
        fill: colors.stage,
      });
      pen.rect('glyph', 'flight', rect(x - r, y - r + 3, 2 * r - 3, 2 * r - 3), 1, body);
      break;
    case 'dot':
      pen.circle('glyph', 'flight', x, y, r, { fill });
      break;
    case 'bar':
      pen.circle('glyph', 'flight', x, y, r, body);
      pen.lines('bar', 'mark', [x - r * 0.6, y, x + r * 0.6, y], { stroke, width: 2 });
      break;
  }
}

export function drawLostMessageMark(pen: Pen, x: number, y: number): void {
  pen.lines('cross', 'mark', crossLines(x, y, 5.5), { stroke: pen.colors.failText, width: 2.25 });
}
