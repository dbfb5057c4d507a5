import { clamp } from '../drawing/geometry.ts';
import {
  appendMirrored,
  type LandingGeometry,
  type LandingLayout,
  LOWER_GAP_PX,
  layoutFromGeometry,
  UPPER_GAP_PX,
} from '../landing/layout.ts';
import { ROW_PX } from '../landing/zone-layout.ts';
import type { QuestionViewport } from './question-viewport.ts';

/**
 * In a short window, the cards spread horizontally by up to this multiple of the picture's scale.
 */
const MAX_SPREAD_RATIO = 1.3;
/** The height of the strip above the caption in which the picture fades out. */
const FADE_PX = 34;

type Shape = Pick<LandingGeometry, 'cards' | 'cardSize' | 'r'>;

function phoneShape(widthPx: number, scale: number): Shape {
  const scaleX = Math.min(widthPx / 390, MAX_SPREAD_RATIO);
  const h = Math.max(36, 66 * scale);
  const cards = appendMirrored([
    [-139 * scaleX, -h - Math.max(ROW_PX + 1, 30 * scale)],
    [-139 * scaleX, 0],
    [-131 * scaleX, 146 * scale],
  ]);
  return { cards, cardSize: [96 * scaleX, h], r: 78 * scale };
}

function wideShape(widthPx: number, scale: number): Shape {
  const scaleX = Math.min(widthPx / 1_440, MAX_SPREAD_RATIO * scale);
  const [w, h] = [Math.max(96, 164 * scaleX), Math.max(clamp(110 * scale, 40, 62), 86 * scale)];
  const upperX = Math.max(396 * scaleX, UPPER_GAP_PX + 44 + w / 2);
  const cards = appendMirrored([
    [-upperX, -Math.max(160 * scale, h + ROW_PX + 1)],
    [-Math.max(484 * scaleX, upperX), 0],
    [-Math.max(200 * scaleX, LOWER_GAP_PX + w / 2), 212 * scale],
  ]);
  return { cards, cardSize: [w, h], r: 124 * scale };
}

/**
 * Lays out the six storage nodes as on the landing page, but higher up to leave space for the
 * lesson's caption. A lower `clientY` shrinks the picture from the top.
 */
export function layoutSixNodes(viewport: QuestionViewport, clientY?: number): LandingLayout {
  const { narrow, toScreen, widthPx, heightPx, captionY } = viewport;
  const [top, middle, end] = narrow ? [86, 276, 455] : [92, 350, 605];
  const topY = clientY ?? toScreen(0, top).y;
  const scale = (Math.min(toScreen(0, end).y, captionY - FADE_PX) - topY) / (end - top);
  const shape = (narrow ? phoneShape : wideShape)(widthPx, scale);
  return layoutFromGeometry(
    { ...shape, centerY: topY + (middle - top) * scale, clientY: topY, captionY },
    { widthPx, heightPx, narrow, short: false },
  );
}
