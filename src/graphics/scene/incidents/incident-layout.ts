import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { Rect } from '../drawing/display-list.ts';
import { clamp, rect } from '../drawing/geometry.ts';
import type { PictureSize } from '../drawing/picture.ts';
import {
  type DeploymentArea,
  type DeploymentOptions,
  layoutDeployment,
} from './deployment-layout.ts';

export interface StripLayout {
  /** The whole row, including its labels. */
  readonly row: Rect;
  readonly plot: Rect;
}

export type IncidentLayout = ReturnType<typeof layoutIncident>;

const MAX_CONTENT_WIDTH_PX = 1_440;
/** From this width, the strips get a panel. */
const WIDE_WIDTH_PX = 940;
const NARROW_WIDTH_PX = 720;
/** In a shorter window, the usual spacing would push the plot or the headline out of view. */
const SHORT_WINDOW_PX = 640;
const LABEL_COLUMN_PX = 212;

/** Returns the height of all strips together on a wide screen: what the header and their axis leave. */
const wideStripsHeight = (freePx: number, isComparing: boolean): number =>
  isComparing ? clamp(freePx - 100, 176, 480) : clamp(freePx - 116, 64, 400);

/** Returns the plot within a row. A single strip has a legend, and each of several has two labels. */
function plotWithin({ x, y, w, h }: Rect, isComparing: boolean, isNarrow: boolean): Rect {
  if (isNarrow)
    return isComparing ? rect(x + 8, y + 24, w - 16, h - 30) : rect(x + 8, y + 4, w - 82, h - 8);
  return isComparing
    ? rect(x + LABEL_COLUMN_PX, y + 8, w - LABEL_COLUMN_PX - 16, h - 16)
    : rect(x, y + 4, w - 92, h - 8);
}

/** Returns the area of the deployment, which does not depend on the number of strips. */
function deploymentArea({ widthPx, heightPx }: PictureSize): DeploymentArea {
  const isNarrow = widthPx < NARROW_WIDTH_PX;
  const w = Math.min(MAX_CONTENT_WIDTH_PX, widthPx - (isNarrow ? 16 : 48));
  const x = Math.round((widthPx - w) / 2);
  if (isNarrow && heightPx < SHORT_WINDOW_PX) return { x, y: 5, w, spacing: -0.3 };
  if (widthPx < WIDE_WIDTH_PX)
    return { x, y: 12, w, spacing: clamp((heightPx - 800) / 220, 0, isNarrow ? 0.4 : 1) };
  return { x, y: 12, w, spacing: clamp((heightPx - 580) / 200, 0, 1) };
}

/**
 * Lays out the deployment and one strip per attempt, for the canvas's width and the window's height. The deployment
 * stays in place when strips are added.
 */
export function layoutIncident(
  view: ClusterView,
  size: PictureSize,
  { stripCount, noteCount }: { readonly stripCount: number; readonly noteCount: number },
  options: DeploymentOptions,
) {
  const [isNarrow, isWide] = [size.widthPx < NARROW_WIDTH_PX, size.widthPx >= WIDE_WIDTH_PX];
  const area = deploymentArea(size);
  const { x, w, spacing } = area;
  const deployment = layoutDeployment(view, area, options);
  const markerY = deployment.bottom + Math.round(22 + 22 * spacing);
  const top = markerY + 12;
  const isComparing = stripCount > 1;
  const fixedHeight = spacing < 0 && !isComparing ? 34 : 12 + 52 * stripCount;
  const stripsHeight = isWide ? wideStripsHeight(size.heightPx - top, isComparing) : fixedHeight;
  const hasPanel = isWide && isComparing;
  const panelWidth = Math.round(w * 0.35);
  const rowWidth = hasPanel ? w - panelWidth - 24 : w;
  const rowHeight = Math.floor(stripsHeight / stripCount);
  const strips = Array.from({ length: stripCount }, (_, i): StripLayout => {
    const row = rect(x, top + i * rowHeight, rowWidth, rowHeight);
    return { row, plot: plotWithin(row, isComparing, isNarrow) };
  });
  const endY = Math.round(top + stripsHeight + (isNarrow ? 22 + 15 * Math.max(1, noteCount) : 28));
  return {
    deployment,
    strips,
    /** True if each strip's labels are above its plot instead of beside it. */
    hasLabelsAbove: isNarrow,
    /** The baseline of the markers' labels. */
    markerY,
    /** The space beside the strips that is left for the page's panel, if the screen is wide enough. */
    panel: hasPanel
      ? rect(x + w - panelWidth, markerY - 16, panelWidth, endY - markerY + 12)
      : null,
    /** The height of the picture, which is less than the window's. */
    heightPx: endY,
  };
}
