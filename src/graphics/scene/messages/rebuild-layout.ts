import type { PageRebuildView } from '../../../sim/aurora/view/view.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, clamp, insetRect, rect, right } from '../drawing/geometry.ts';
import { PathBuilder, type Route } from '../drawing/route.ts';
import type { ClusterLayout } from '../layout/layout-types.ts';
import { instancePort, routeIntoHost } from './routes.ts';

/** The positions of the parts of the page reconstruction animation. */
export interface RebuildLayout {
  readonly area: Rect;
  readonly page: Rect;
  readonly stack: Rect;
  /** The x coordinate at which a redo record lands on the page. */
  readonly recordEndX: number;
  /** The vertical distance that the base page slides as it emerges from the storage node. */
  readonly slidePx: number;
  /**
   * The route from the reading instance to the page. `toHost` continues from the page to the
   * storage node.
   */
  readonly fromInstance: Route;
  readonly toHost: Route;
}

const PAGE_WIDTH_PX = { min: 100, max: 160 } as const;
const STACK_WIDTH_PX = 164;
const MAX_HEIGHT_PX = 164;
const GAP_PX = 18;

interface RebuildBoxes {
  readonly area: Rect;
  readonly page: Rect;
  readonly stack: Rect;
}

/**
 * Lays out the reconstruction in the free area of its zone. The page goes above the node's wire
 * entry, and the records go on the side with more space.
 */
function layoutInZone(zoneArea: Rect, inletX: number): RebuildBoxes {
  const h = Math.min(zoneArea.h, MAX_HEIGHT_PX);
  const area = rect(zoneArea.x, zoneArea.y + Math.round((zoneArea.h - h) / 2), zoneArea.w, h);
  const inner = insetRect(area, 6, 4);
  const w = Math.round(clamp(inner.w * 0.46, PAGE_WIDTH_PX.min, PAGE_WIDTH_PX.max));
  const x = Math.round(clamp(inletX - w / 2, inner.x, right(inner) - w));
  const page = rect(x, inner.y, w, inner.h);
  const toRight = right(inner) - right(page) >= x - inner.x;
  const stack = toRight
    ? rect(right(page) + GAP_PX, inner.y, right(inner) - right(page) - GAP_PX, inner.h)
    : rect(inner.x + 4, inner.y, x - inner.x - GAP_PX - 4, inner.h);
  return { area, page, stack };
}

/**
 * Lays out the reconstruction for a read that the user is following. Everything else is dimmed, so
 * the layout may extend beyond the zone.
 */
function layoutAcrossStage(zoneArea: Rect, inletX: number, stage: Rect): RebuildBoxes {
  const h = Math.min(zoneArea.h + 6, MAX_HEIGHT_PX);
  const y = zoneArea.y + Math.round((zoneArea.h - h) / 2);
  const w = Math.min(PAGE_WIDTH_PX.max, Math.round(stage.w * 0.46));
  const stackWidth = Math.min(STACK_WIDTH_PX, stage.w - w - GAP_PX);
  const toRight =
    inletX + w / 2 + GAP_PX + stackWidth <= right(stage) || inletX < stage.x + stage.w / 2;
  const minX = toRight ? stage.x : stage.x + stackWidth + GAP_PX;
  const maxX = right(stage) - w - (toRight ? GAP_PX + stackWidth : 0);
  const page = rect(Math.round(clamp(inletX - w / 2, minX, maxX)), y + 4, w, h - 8);
  const x = toRight ? right(page) + GAP_PX : page.x - GAP_PX - stackWidth;
  const stack = rect(x, page.y, stackWidth, page.h);
  const start = Math.min(page.x, x) - 6;
  const area = rect(start, y, Math.max(right(page), right(stack)) + 6 - start, h);
  return { area, page, stack };
}

/**
 * Places the page between the reading instance and the storage node, above the node's wire entry.
 * Returns null if the node is not in the layout.
 */
export function layoutPageRebuild(
  layout: ClusterLayout,
  rebuild: PageRebuildView,
  followed: boolean,
): RebuildLayout | null {
  const host = layout.hosts.get(rebuild.host);
  const zoneArea = host ? layout.rebuildAreas.get(host.az) : undefined;
  if (!host || !zoneArea) return null;
  const { wireEntry } = host;
  const stage = insetRect(rect(0, 0, layout.viewport.widthPx, layout.viewport.heightPx), 8, 0);
  const { area, page, stack } = followed
    ? layoutAcrossStage(zoneArea, wireEntry.x, stage)
    : layoutInZone(zoneArea, wireEntry.x);
  const toRight = stack.x > page.x;
  const { x, w } = page;
  const middle = x + Math.round(w / 2);
  const port = instancePort(layout, rebuild.instance);
  const half = (page.y - port.y) / 2;
  return {
    area,
    page,
    stack,
    recordEndX: toRight ? right(page) - 5 : page.x - 4,
    slidePx: Math.max(0, host.rect.y - page.y - page.h * 0.35),
    fromInstance: new PathBuilder()
      .lineTo(port.x, port.y)
      .curveTo({ x: port.x, y: port.y + half }, { x: middle, y: port.y + half }, middle, page.y)
      .toRoute(),
    toHost: routeIntoHost(layout, { x: middle, y: bottom(page) }, host),
  };
}
