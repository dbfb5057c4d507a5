import { hexagonPath, sectorPath } from '../drawing/hexagon.ts';

/**
 * The style of one part of an icon. The styles use the same colors and strokes as the full-size
 * pictures.
 */
export type QuestionGlyphStyle = 'line' | 'full' | 'dead' | 'empty' | 'redo' | 'trips' | 'page';
type GlyphPart = readonly [style: QuestionGlyphStyle, path: string, transform?: string];

interface GlyphShape {
  /**
   * The x coordinate of the icon's left edge. Icons are centered on (0, 0) in a view box from -40
   * to 40.
   */
  readonly left: number;
  readonly parts: readonly GlyphPart[];
}

export const segmentSectorsPath = (slots: string, r = 31): string =>
  [...slots].map((slot) => sectorPath(slot, { r, hole: 0.46, gap: 2, pairGap: 3.6 })).join('');

export const rectPath = (x: number, y: number, w: number, h: number): string =>
  `M${x} ${y}h${w}v${h}h${-w}z`;

/** Draws a record for each `#`, in up to six columns. */
const gridPath = (rows: readonly string[], top: number): string =>
  rows
    .flatMap((row, y) =>
      [...row].map((cell, x) => (cell === '#' ? rectPath(13 * x - 36, top + 16 * y, 7, 12) : '')),
    )
    .join('');

/** The centers of the six squares that represent redo records in the `write` icon. */
const REDO_MARKER_POSITIONS = [
  [-13.5, -23.5],
  [13.5, -23.5],
  [27, 0],
  [13.5, 23.5],
  [-13.5, 23.5],
  [-27, 0],
] as const;
const HEX_GRID_CELLS: readonly (readonly [QuestionGlyphStyle, offset: string])[] = [
  ['full', '0 0'],
  ['full', '10.2 -17.8'],
  ['redo', '20.5 0'],
  ['full', '10.2 17.8'],
  ['full', '-10.2 17.8'],
  ['line', '-20.5 0'],
  ['line', '-10.2 -17.8'],
];

/** The icons that a question can have in the course, built from the shapes of the full-size pictures. */
export const QUESTION_GLYPHS = {
  copies: {
    left: -27,
    parts: [
      ['full', segmentSectorsPath('acdf')],
      ['dead', segmentSectorsPath('be')],
    ],
  },
  write: {
    left: -31,
    parts: [
      ['line', hexagonPath(11)],
      ['redo', REDO_MARKER_POSITIONS.map(([x, y]) => rectPath(x - 4, y - 4, 8, 8)).join('')],
    ],
  },
  page: {
    left: -21,
    parts: [
      ['line', 'M-21 -28h31l11 11v45h-42z'],
      ['redo', rectPath(-15, -8, 30, 7) + rectPath(-15, 10, 30, 7)],
    ],
  },
  reader: {
    left: -34,
    parts: [
      ['line', 'M-34 14h68M-28 14v-9M-16 14v-9M-4 14v-9M-4 -18v14M24 -18v14'],
      ['redo', [5.5, 13.5, 21.5].map((x) => rectPath(x, -1, 5, 15)).join('')],
    ],
  },
  writer: {
    left: -20,
    parts: [
      ['dead', 'M-11.5 -31h23a8.5 8.5 0 0 1 0 17h-23a8.5 8.5 0 0 1 0 -17z'],
      ['full', segmentSectorsPath('abcdef', 19), 'translate(0 13)'],
    ],
  },
  zone: {
    left: -27,
    parts: [
      ['full', segmentSectorsPath('abc')],
      ['dead', segmentSectorsPath('def')],
    ],
  },
  repair: {
    left: -35,
    parts: [
      ['full', segmentSectorsPath('abcdf', 18), 'translate(-19)'],
      ['dead', segmentSectorsPath('e', 18), 'translate(-19)'],
      ['full', segmentSectorsPath('acdef', 18), 'translate(19)'],
      ['page', segmentSectorsPath('b', 18), 'translate(19)'],
    ],
  },
  growth: {
    left: -30,
    parts: HEX_GRID_CELLS.map(([style, offset]) => [
      style,
      hexagonPath(10.4),
      `translate(${offset})`,
    ]),
  },
  row: {
    left: -27,
    parts: [
      ['line', hexagonPath(31) + hexagonPath(19)],
      ['redo', hexagonPath(8)],
    ],
  },
  mysql: {
    left: -34,
    parts: [
      ['line', 'M-34 0h68M-30 0C-30 -34 -8 -34 -8 0'],
      ['trips', `M-30 0${'c0 17 15 17 15 0'.repeat(4)}`],
    ],
  },
  odds: {
    left: -34,
    parts: [
      ['line', 'M-34 20h68M-22 20V2M26 20V2'],
      ['dead', hexagonPath(11), 'translate(-22 -9)'],
      ['full', hexagonPath(11), 'translate(26 -9)'],
    ],
  },
  three: {
    left: -37,
    parts: [
      ['full', segmentSectorsPath('abc'), 'translate(-7) rotate(-6)'],
      ['empty', segmentSectorsPath('def'), 'translate(7) rotate(6)'],
    ],
  },
  replay: {
    left: -36,
    parts: [
      ['redo', gridPath(['   #', '   ###', '   ###', '#  ###'], -32)],
      ['line', 'M-37 34h30M2 34h35'],
    ],
  },
  lose: {
    left: -36,
    parts: [
      ['redo', gridPath(['####'], -9)],
      ['empty', gridPath(['    ##'], -9)],
      ['line', 'M-37 -15v-7h48v7M1 9v7h36v-7'],
    ],
  },
  log: {
    left: -36,
    parts: [
      ['full', gridPath(['###', '# #', '###', '###'], -30)],
      ['redo', gridPath(['   ###', '   ##', '    #', '   #'], -30)],
      ['dead', gridPath(['', ' #', '   #'], -30)],
      ['line', 'M0 -36v72'],
    ],
  },
  own: {
    left: -34,
    parts: [
      ['line', `${rectPath(-34, -22, 68, 44)}M-24 -8l9 8l-9 8`],
      ['redo', rectPath(-7, -5, 30, 10)],
    ],
  },
} satisfies Record<string, GlyphShape>;

export type QuestionIcon = keyof typeof QUESTION_GLYPHS;
