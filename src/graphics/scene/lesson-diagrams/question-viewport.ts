import type { Point } from '../drawing/display-list.ts';

/** The area in which a lesson question's picture is drawn, in CSS pixels. */
export interface QuestionViewport {
  readonly widthPx: number;
  readonly heightPx: number;
  /** True on a phone in portrait orientation, for which pictures have a separate design. */
  readonly narrow: boolean;
  readonly isHall: boolean;
  /** The factor from design coordinates to screen pixels. It does not apply to font sizes. */
  readonly scale: number;
  /**
   * Converts design coordinates to screen coordinates. The design is 1440 wide with y from 72 to
   * 628, or on phones 390 wide with y from 60 to 480.
   */
  toScreen(x: number, y: number): Point;
  /** The top of the area available to the picture. */
  readonly top: number;
  /** The top of the caption. */
  readonly captionY: number;
}

export const NARROW_WIDTH_PX = 600;
/** The maximum magnification, so that a picture does not spread out too far on a large screen. */
const MAX_SCALE = 1.4;

interface DesignBounds {
  readonly w: number;
  readonly top: number;
  readonly bottom: number;
}

const WIDE_DESIGN: DesignBounds = { w: 1_440, top: 72, bottom: 628 };
const PHONE_DESIGN: DesignBounds = { w: 390, top: 60, bottom: 480 };

/** Takes the size of the canvas, which the picture fills. */
export function createQuestionViewport(
  widthPx: number,
  heightPx: number,
  isHall = false,
): QuestionViewport {
  const narrow = widthPx < NARROW_WIDTH_PX;
  const design = narrow ? PHONE_DESIGN : WIDE_DESIGN;
  const [top, captionY] = [0, Math.max(120, heightPx)];
  const scale = Math.min(
    widthPx / design.w,
    (captionY - 6 - top) / (design.bottom - design.top),
    MAX_SCALE,
  );
  const left = (widthPx - design.w * scale) / 2;
  // If the width limits the scale, center the picture vertically.
  const offsetY = top + (captionY - 6 - top - (design.bottom - design.top) * scale) / 2;
  return {
    widthPx,
    heightPx,
    narrow,
    isHall,
    scale,
    toScreen: (x, y) => ({ x: left + x * scale, y: offsetY + (y - design.top) * scale }),
    top,
    captionY,
  };
}
