import type { ClusterViewport } from '../../graphics/scene/cluster/display.ts';
import { clusterViewportIn } from '../../graphics/scene/cluster/viewport.ts';
import type { PictureSize } from '../../graphics/scene/drawing/picture.ts';

interface PageSize extends PictureSize {
  /** True on phones, where labels are shorter and the playback bar has two rows. */
  readonly isNarrow: boolean;
  /** True if the page is so short that its text is smaller. */
  readonly isShort: boolean;
}

/** The heights in pixels that the header takes above the picture, and the text and controls below it. */
export type PageMargins = (size: PageSize) => {
  readonly top: number;
  readonly bottom: number;
  /** The caption's width, if it stands beside the picture. */
  readonly side?: number;
};

export interface PageLayout extends PageSize {
  /** The bottom of the picture, and the top of a caption below it. */
  readonly captionY: number;
  /** The left edge of a caption beside the picture, or null if it is below. */
  readonly captionX: number | null;
  readonly viewport: ClusterViewport;
}

const NARROW_PX = 600;
const SHORT_PX = 520;
/** In a lower window, such as a phone in landscape, the picture needs all the height. */
const SIDEWAYS_PX = 440;
/** Six rows need this height. In a smaller frame, the caption gives way. */
const MIN_PICTURE_PX = 110;

/** Leaves space for the longest caption, so that the picture does not move when the text changes. */
export const captionMargins: PageMargins = ({ widthPx, heightPx, isNarrow, isShort }) => {
  if (!isNarrow && heightPx < SIDEWAYS_PX)
    return { top: 48, bottom: 52, side: Math.round(widthPx * 0.29) };
  if (!isNarrow)
    return isShort ? { top: 48, bottom: 128 } : { top: 68, bottom: heightPx < 800 ? 168 : 192 };
  return { top: 56, bottom: widthPx > heightPx ? heightPx * 0.4 : heightPx < 700 ? 236 : 268 };
};

/** Leaves one line below the picture, or two on a phone. */
export const withStatusOnly =
  (margins: PageMargins): PageMargins =>
  (size) => ({ top: margins(size).top, bottom: size.isNarrow ? 52 : 36 });

/** Gives the picture all the height between the header and the caption. */
export function layoutPage(
  { widthPx, heightPx, isHall = false, isReadOnly = false }: Omit<ClusterViewport, 'area'>,
  margins: PageMargins = captionMargins,
): PageLayout {
  const size = { widthPx, heightPx, isNarrow: widthPx < NARROW_PX, isShort: heightPx < SHORT_PX };
  const { top, bottom, side = 0 } = margins(size);
  const captionY = Math.round(Math.max(top + MIN_PICTURE_PX, heightPx - bottom));
  const gapPx = size.isShort ? 0 : size.isNarrow ? 4 : 8;
  const canvas = { widthPx: widthPx - side, heightPx, isHall, isReadOnly };
  const viewport = { ...clusterViewportIn(canvas, top, captionY - gapPx), widthPx };
  return { ...size, captionY, captionX: side > 0 ? canvas.widthPx : null, viewport };
}
