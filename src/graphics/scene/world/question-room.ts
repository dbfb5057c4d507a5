import type { Point, Rect } from '../drawing/display.ts';

/** Where pictures of the questions are drawn, in CSS pixels. */
export interface QuestionViewport {
  readonly widthPx: number;
  readonly heightPx: number;
  /** A phone held upright: pictures have their own order there. */
  readonly narrow: boolean;
  /** The picture is drawn for this much room and magnified so many times; letters keep their size. */
  readonly k: number;
  /** Where a point of the picture as it was drawn lies: 1440 wide, from 72 down to 628; on phones 390, from 60 to 480. */
  at(x: number, y: number): Point;
  /** The picture may begin there. */
  readonly top: number;
  /** Words begin there. */
  readonly captionY: number;
}

const NARROW_PX = 600;
const LOW_PX = 800;
/** Larger than drawn only up to here: a picture on a large screen keeps its lines together. */
const MAX_SCALE = 1.4;

/** In a lecture hall the sentence takes so much of the height. */
const HALL_SHARE = 0.24;

interface Drawn {
  readonly w: number;
  readonly top: number;
  readonly bottom: number;
}

const WIDE: Drawn = { w: 1_440, top: 72, bottom: 628 };
const PHONE: Drawn = { w: 390, top: 60, bottom: 480 };

/** Where words stand: below the picture, as one large sentence for the last row, or beside it. */
export type CaptionPlacement = 'below' | 'hall' | 'beside';

export function createQuestionViewport(
  widthPx: number,
  heightPx: number,
  placement: CaptionPlacement = 'below',
): QuestionViewport {
  const narrow = widthPx < NARROW_PX;
  const isLow = heightPx < LOW_PX;
  const drawn = narrow ? PHONE : WIDE;
  const top = placement === 'hall' ? 12 : narrow || isLow ? 56 : 72;
  const under = narrow ? 356 : isLow ? 246 : 266;
  const below = { below: under, hall: HALL_SHARE * heightPx, beside: 0 }[placement];
  const captionY = Math.max(top + 120, heightPx - below);
  const k = Math.min(
    widthPx / drawn.w,
    (captionY - 6 - top) / (drawn.bottom - drawn.top),
    MAX_SCALE,
  );
  const left = (widthPx - drawn.w * k) / 2;
  // A picture that is bounded by its width stands in the middle of its height.
  const above = top + (captionY - 6 - top - (drawn.bottom - drawn.top) * k) / 2;
  return {
    widthPx,
    heightPx,
    narrow,
    k,
    at: (x, y) => ({ x: left + x * k, y: above + (y - drawn.top) * k }),
    top,
    captionY,
  };
}

/** Where the only client stands in a cluster of one's own: what is typed stands above. */
export const clientY = ({ narrow, at }: QuestionViewport): number => at(0, narrow ? 124 : 128).y;

/** A box around a middle. */
export const boxAround = ({ x, y }: Point, w: number, h: number): Rect => ({
  x: x - w / 2,
  y: y - h / 2,
  w,
  h,
});
