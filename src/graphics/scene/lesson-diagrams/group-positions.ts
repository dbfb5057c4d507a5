import type { Point } from '../drawing/display-list.ts';
import { pointBetween, polar } from '../drawing/geometry.ts';
import { hexRadiusThrough, type VolumeHexGrid } from './hex-grid.ts';
import type { QuestionViewport } from './question-viewport.ts';
import type { Hexagon } from './segments.ts';

/** The spacing between groups that touch input needs. */
const TOUCH_SPACING_PX = 44;
/** The spacing is multiplied by this factor until all groups fit. */
const SPACING_SHRINK_FACTOR = 0.85;
const MIN_SPACING_PX = 2;

/**
 * Returns the point on a pointy-top hexagon that is `sides` side lengths clockwise from its top
 * corner.
 */
function pointOnHexagon(origin: Point, r: number, sides: number): Point {
  const degrees = 60 * Math.floor(sides);
  return pointBetween(polar(degrees, r, origin), polar(degrees + 60, r, origin), sides % 1);
}

/**
 * Returns positions about `spacingPx` apart on concentric hexagonal rings. Adds rings until there
 * are at least `maxCount` positions or the viewport is full.
 */
function positionsWithSpacing(
  spacingPx: number,
  grid: VolumeHexGrid,
  viewport: QuestionViewport,
  maxCount: number,
): readonly Hexagon[] {
  const { large, clearR } = grid;
  const half = {
    w: viewport.widthPx / 2 - spacingPx / 2,
    h: (viewport.captionY - viewport.top) / 2 - spacingPx / 2,
  };
  const positions: Hexagon[] = [];
  const farthest = hexRadiusThrough(half.w, half.h);
  for (
    let r = clearR + spacingPx * 0.6;
    r < farthest && positions.length < maxCount;
    r += (spacingPx * 2) / Math.sqrt(3)
  ) {
    const perSide = Math.max(1, Math.round(r / spacingPx));
    // Each ring starts on the right and proceeds clockwise.
    const first = perSide + Math.floor(perSide / 2);
    for (let i = first; i < first + 6 * perSide; i++) {
      const { x, y } = pointOnHexagon(large, r, i / perSide);
      const isInside = Math.abs(x - large.x) <= half.w && Math.abs(y - large.y) <= half.h;
      if (isInside) positions.push({ x, y, r: 0.48 * Math.min(spacingPx, r / perSide) });
    }
  }
  return positions;
}

/**
 * Places `count` small group hexagons around the large one. They are spaced widely enough to tap if
 * they all fit, and more tightly otherwise.
 */
export function layoutGroupHexagons(
  grid: VolumeHexGrid,
  viewport: QuestionViewport,
  count: number,
): readonly Hexagon[] {
  let spacingPx = TOUCH_SPACING_PX;
  let positions = positionsWithSpacing(spacingPx, grid, viewport, count);
  while (positions.length < count && spacingPx > MIN_SPACING_PX) {
    spacingPx *= SPACING_SHRINK_FACTOR;
    positions = positionsWithSpacing(spacingPx, grid, viewport, count);
  }
  return positions.slice(0, count);
}
