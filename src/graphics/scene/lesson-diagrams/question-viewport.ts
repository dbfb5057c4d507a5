/** The area in which a lesson question's picture is drawn, in CSS pixels. */
export interface QuestionViewport {
  readonly widthPx: number;
  readonly heightPx: number;
  /** True on a phone in portrait orientation, for which pictures have a separate design. */
  readonly narrow: boolean;
  readonly isPresenting: boolean;
  /** The canvas's size, relative to that for which the pictures are designed. */
  readonly scale: number;
  /** The top of the area available to the picture. */
  readonly top: number;
  /** The bottom of that area. */
  readonly bottomY: number;
}

export const NARROW_WIDTH_PX = 600;
/** The maximum magnification, so that a picture does not spread out too far on a large screen. */
const MAX_SCALE = 1.4;

const WIDE_DESIGN = { w: 1_160, h: 560 };
const PHONE_DESIGN = { w: 390, h: 400 };
/** A canvas that has not been laid out yet has no height. */
const MIN_HEIGHT_PX = 120;

/** Takes the size of the canvas, which the picture fills. */
export function createQuestionViewport(
  widthPx: number,
  heightPx: number,
  isPresenting = false,
): QuestionViewport {
  const narrow = widthPx < NARROW_WIDTH_PX;
  const design = narrow ? PHONE_DESIGN : WIDE_DESIGN;
  const bottomY = Math.max(MIN_HEIGHT_PX, heightPx);
  const scale = Math.min(widthPx / design.w, bottomY / design.h, MAX_SCALE);
  return { widthPx, heightPx, narrow, isPresenting, scale, top: 0, bottomY };
}
