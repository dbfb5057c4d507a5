import {
  QUESTION_GLYPHS,
  type QuestionGlyphStyle,
  type QuestionIcon,
  rectPath,
  segmentSectorsPath,
} from '../../graphics/scene/lesson-diagrams/question-glyphs.ts';
import type { GuideGlyphName } from '../../lessons/papers/paper-claim.ts';

type GlyphPath = readonly [
  style: QuestionGlyphStyle | 'ack' | 'gray',
  path: string,
  transform?: string,
];

const pillPath = (x: number, y: number, w: number, r = 8): string =>
  `M${x + r} ${y}h${w - 2 * r}a${r} ${r} 0 0 1 0 ${2 * r}h${2 * r - w}a${r} ${r} 0 0 1 0 ${-2 * r}z`;

const circlePath = (x: number, y: number, r: number): string => pillPath(x - r, y - r, 2 * r, r);

const squaresPath = (y: number, side: number, xs: readonly number[]): string =>
  xs.map((x) => rectPath(x, y, side, side)).join('');

/**
 * Icons that only the paper guide uses. They share the question icons' coordinate system, from -40
 * to 40.
 */
const EXTRA_GLYPHS: Readonly<Record<Exclude<GuideGlyphName, QuestionIcon>, readonly GlyphPath[]>> =
  {
    tiers: [
      ['line', `${pillPath(-34, -31, 30)}${pillPath(4, -31, 30)}M-19 -15L-11 -5M19 -15L11 -5`],
      ['full', segmentSectorsPath('abcdef', 19), 'translate(0 14)'],
    ],
    bars: [
      ['gray', rectPath(-32, -19, 64, 14)],
      ['redo', rectPath(-32, 5, 9, 14)],
      ['line', 'M-33 -27v54'],
    ],
    curve: [
      ['line', 'M-30 -26v52h62'],
      ['trips', 'M-22 17L-6 11L10 -2L26 -22'],
      [
        'redo',
        circlePath(-22, 17, 3) +
          circlePath(-6, 11, 3) +
          circlePath(10, -2, 3) +
          circlePath(26, -22, 3),
      ],
    ],
    batch: [
      ['line', `${pillPath(-19, -13, 55, 13)}M-36 -6h11M-32 6h7`],
      ['redo', squaresPath(-5, 10, [-10, 3.5, 17])],
    ],
    acks: [
      ['ack', [-17, 0, 17].map((y) => circlePath(-27, y, 5) + circlePath(-11, y, 5)).join('')],
      ['ack', circlePath(11, -17, 5) + circlePath(11, 0, 5) + circlePath(27, 17, 5)],
      ['gray', circlePath(27, -17, 2) + circlePath(27, 0, 2) + circlePath(11, 17, 2)],
      ['line', 'M0 -28v56'],
    ],
    gap: [
      ['redo', squaresPath(-9, 13, [-33, -15.5, 20])],
      ['dead', rectPath(2, -9, 13, 13)],
      ['line', 'M-35 12h70'],
    ],
    fence: [
      ['dead', pillPath(-37, -8, 28)],
      ['line', 'M-3 -24v48'],
      ['full', segmentSectorsPath('abcdef', 19), 'translate(20)'],
    ],
    one: [
      ['line', segmentSectorsPath('acdef', 30)],
      ['page', segmentSectorsPath('b')],
    ],
    rebuilt: [
      ['full', segmentSectorsPath('abcdf')],
      ['page', segmentSectorsPath('e')],
    ],
    tails: [
      ['full', segmentSectorsPath('ace')],
      ['redo', segmentSectorsPath('bdf', 30)],
    ],
    versions: [
      ['line', 'M-8 -21v-8h34v42h-8M-16 -13v-8h34v42h-8'],
      ['page', rectPath(-24, -13, 34, 42)],
    ],
  };

const isExtraGlyph = (name: GuideGlyphName): name is keyof typeof EXTRA_GLYPHS =>
  name in EXTRA_GLYPHS;

/** Returns a decorative SVG icon, colored by the classes in `course/glyphs.css`. */
export function glyphSvg(name: GuideGlyphName): string {
  const parts: readonly GlyphPath[] = isExtraGlyph(name)
    ? EXTRA_GLYPHS[name]
    : QUESTION_GLYPHS[name].parts;
  const paths = parts.map(
    ([className, path, transform]) =>
      `<path class="${className}" d="${path}"${transform ? ` transform="${transform}"` : ''}/>`,
  );
  return `<svg class="glyph" viewBox="-40 -40 80 80" aria-hidden="true">${paths.join('')}</svg>`;
}
