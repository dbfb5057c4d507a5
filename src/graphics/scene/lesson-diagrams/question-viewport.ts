import type { Point, Rect } from '../drawing/display-list.ts';

/** Where pictures of the questions are drawn, in CSS pixels. */
export interface QuestionViewport {
  readonly widthPx: number;
  readonly heightPx: number;
  /** A phone held upright: pictures have their own order there. */
  readonly narrow: boolean;
  /** The picture is drawn for this much room and magnified so many times; letters keep their size. */
  readonly scale: number;
  /** Where a point of the picture as it was drawn lies: 1440 wide, from 72 down to 628; on phones 390, from 60 to 480. */
  toScreen(x: number, y: number): Point;
  /** The picture may begin there. */
  readonly top: number;
  /** Words begin there. */
  readonly captionY: number;
}

const NARROW_WIDTH_PX = 600;
const SHORT_HEIGHT_PX = 800;
/** Larger than drawn only up to here: a picture on a large screen keeps its lines together. */
const MAX_SCALE = 1.4;

/** In a lecture hall the sentence takes so much of the height. */
const PRESENTATION_CAPTION_RATIO = 0.24;

interface DesignBounds {
  readonly w: number;
  readonly top: number;
  readonly bottom: number;
}

const WIDE_DESIGN: DesignBounds = { w: 1_440, top: 72, bottom: 628 };
const PHONE_DESIGN: DesignBounds = { w: 390, top: 60, bottom: 480 };

/** Where words stand: below the picture, as one large sentence for the last row, or beside it. */
export type CaptionPlacement = 'below' | 'hall' | 'beside';

export function createQuestionViewport(
  widthPx: number,
  heightPx: number,
  placement: CaptionPlacement = 'below',
): QuestionViewport {
  const narrow = widthPx < NARROW_WIDTH_PX;
  const isShort = heightPx < SHORT_HEIGHT_PX;
  const design = narrow ? PHONE_DESIGN : WIDE_DESIGN;
  const top = placement === 'hall' ? 12 : narrow || isShort ? 56 : 72;
  const defaultCaptionPx = narrow ? 356 : isShort ? 246 : 266;
  const captionPx = {
    below: defaultCaptionPx,
    hall: PRESENTATION_CAPTION_RATIO * heightPx,
    beside: 0,
  }[placement];
  const captionY = Math.max(top + 120, heightPx - captionPx);
  const scale = Math.min(
    widthPx / design.w,
    (captionY - 6 - top) / (design.bottom - design.top),
    MAX_SCALE,
  );
  const left = (widthPx - design.w * scale) / 2;
  // A picture that is bounded by its width stands in the middle of its height.
  const offsetY = top + (captionY - 6 - top - (design.bottom - design.top) * scale) / 2;
  return {
    widthPx,
    heightPx,
    narrow,
    scale,
    toScreen: (x, y) => ({ x: left + x * scale, y: offsetY + (y - design.top) * scale }),
    top,
    captionY,
  };
}

/** Where the only client stands in a cluster of one's own: what is typed stands above. */
export const singleClientY = ({ narrow, toScreen }: QuestionViewport): number =>
  toScreen(0, narrow ? 124 : 128).y;

/** A box around a middle. */
export const centeredRect = ({ x, y }: Point, w: number, h: number): Rect => ({
  x: x - w / 2,
  y: y - h / 2,
  w,
  h,
});
