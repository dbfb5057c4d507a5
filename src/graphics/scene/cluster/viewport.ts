import { rect } from '../drawing/geometry.ts';
import type { ClusterViewport } from './display.ts';

/** The picture is at most this many times as wide as it is high, unless it is very low. */
const MAX_ASPECT = 3;
const MIN_LIMITED_WIDTH_PX = 1_400;

/** Returns the viewport for a picture that fills the canvas from `top` to `bottom`, within margins. */
export function clusterViewportIn(
  { widthPx, heightPx, isPresenting = false, isReadOnly = false }: Omit<ClusterViewport, 'area'>,
  top = 0,
  bottom = heightPx,
): ClusterViewport {
  const h = Math.max(0, bottom - top - 2);
  const marginPx = widthPx < 700 ? 4 : 12;
  const w = Math.min(widthPx - 2 * marginPx, Math.max(MIN_LIMITED_WIDTH_PX, h * MAX_ASPECT));
  return {
    widthPx,
    heightPx,
    isPresenting,
    isReadOnly,
    area: rect(Math.round((widthPx - w) / 2), top, w, h),
  };
}
