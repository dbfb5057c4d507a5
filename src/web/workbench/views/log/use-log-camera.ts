import { useRef } from 'react';
import type { ViewZoom } from '../../../../app/store/ui-state.ts';
import type { ZoomStep } from '../../../../graphics/render/zoom-gestures.ts';
import { clamp } from '../../../../graphics/scene/drawing/geometry.ts';
import { buildLogColumns } from '../../../../graphics/scene/log/columns.ts';
import {
  countColumnsAfter,
  END_SPACE_PX,
  firstLsnOf,
  type LogLayout,
  MAX_COLUMN_PX,
  MIN_COLUMN_PX,
} from '../../../../graphics/scene/log/log-layout.ts';
import { useAppState, usePage } from '../../../kit/hooks/page.ts';
import { useRegisterZoomTarget } from '../../hooks/use-zoom-target.ts';

const ZOOM_FACTOR = 1.25;
/** This width exceeds that of the columns of a spread-out log. */
const MAX_LINKED_COLUMN_PX = 4 * MAX_COLUMN_PX;

/** A spread-out log's columns can exceed the maximum width, and zooming in must not shrink them. */
const zoomColumn = (px: number, factor: number): number =>
  clamp(px * factor, MIN_COLUMN_PX, Math.max(MAX_COLUMN_PX, px));

/** The record at the right edge of a scrolled log. It holds until the user or a link changes the zoom. */
interface Anchor {
  readonly zoom: ViewZoom;
  readonly lsn: number;
  readonly group: LogLayout['group'] | null;
}

/**
 * The store holds the column width and the scroll position, so that a link keeps them. That position
 * counts from the newest record, so it has to grow while a scrolled log stays put.
 */
export function useLogCamera() {
  const { player, store } = usePage();
  const { setViewZoom } = store.getState();
  useAppState((state) => state.viewZoom);
  const [anchor, drawn] = [useRef<Anchor | null>(null), useRef<LogLayout | null>(null)];
  const zoom = (): ViewZoom => store.getState().viewZoom;
  const held = (): Anchor | null => (anchor.current?.zoom === zoom() ? anchor.current : null);
  const showAll = (): void => setViewZoom({ scale: null, x: null });
  const scrollTo = (columns: number, scale: number): void =>
    setViewZoom({ scale, x: Math.max(0, columns) || null });
  const scrollOf = ({ columns }: LogLayout): number => {
    const [x, lsn] = [zoom().x ?? 0, held()?.lsn];
    return lsn === undefined ? x : countColumnsAfter(columns, lsn) + x - Math.round(x);
  };
  /** Shows single records, with this one near the left edge, or at `x`. */
  const open = (lsn: number, x?: number): void => {
    if (!drawn.current) return;
    const { entries, group, view, left, right, columnPx } = drawn.current;
    const fitting = (right - END_SPACE_PX - (x ?? left + 3 * columnPx)) / columnPx;
    const later = countColumnsAfter(buildLogColumns(entries, group, view), lsn);
    scrollTo(later - Math.floor(fitting), columnPx);
  };
  const pinchOpen = ({ factor, from }: ZoomStep, { stretches, xOf }: LogLayout): void => {
    const pointed = stretches.findLast((_, k) => k === 0 || xOf(k) <= from.x);
    if (factor > 1 && pointed) open(pointed.first, from.x);
  };
  const zoomBy = (factor: number): void => {
    const layout = drawn.current;
    if (!layout) return;
    const { isFitted, columnPx, options } = layout;
    if (factor < 1 && (isFitted || columnPx === MIN_COLUMN_PX)) showAll();
    else if (isFitted) open(options.cursor?.lsn ?? options.selected ?? Infinity);
    else scrollTo(scrollOf(layout), zoomColumn(columnPx, factor));
  };
  useRegisterZoomTarget({
    zoomIn: () => zoomBy(ZOOM_FACTOR),
    zoomOut: () => zoomBy(1 / ZOOM_FACTOR),
    fit: showAll,
  });
  return {
    ...{ showAll, open, scrollTo },
    keptGroup: () => held()?.group ?? null,
    options() {
      const { scale, x } = zoom();
      const columnPx = scale === null ? null : clamp(scale, MIN_COLUMN_PX, MAX_LINKED_COLUMN_PX);
      return { columnPx, scrollColumns: Math.round(x ?? 0), anchorLsn: held()?.lsn };
    },
    onDrawn(layout: LogLayout): void {
      drawn.current = layout;
      const { columns, to, group } = layout;
      const last = columns[to - 1];
      // A link's scroll position counts from the moment that its seek has yet to reach.
      if (held() || !last || to === columns.length || player.state() === 'seeking') return;
      const { focusPinned } = store.getState();
      anchor.current = { zoom: zoom(), lsn: firstLsnOf(last), group: focusPinned ? null : group };
    },
    saveScroll(): void {
      const [kept, layout] = [held(), drawn.current];
      if (!kept || !layout || player.state() === 'seeking') return;
      if (Math.abs(scrollOf(layout) - (zoom().x ?? 0)) < 0.5) return;
      scrollTo(scrollOf(layout), layout.columnPx);
      anchor.current = { ...kept, zoom: zoom() };
    },
    panZoom(step: ZoomStep, layout: LogLayout): void {
      const { isFitted, columnPx } = layout;
      if (isFitted) pinchOpen(step, layout);
      else if (step.factor < 1 && columnPx === MIN_COLUMN_PX) showAll();
      else {
        const [scroll, nextPx] = [scrollOf(layout), zoomColumn(columnPx, step.factor)];
        // Zooming during playback keeps following the newest record.
        const follows = step.factor !== 1 && scroll === 0 && player.isPlaying();
        scrollTo(follows ? 0 : scrollColumnsAfter(layout, scroll, step, nextPx), nextPx);
      }
    },
  };
}

/**
 * Returns the number of columns to hide past the right edge after a gesture that changes the column
 * width to `nextColumnPx`. The result is fractional, so that small movements add up.
 */
function scrollColumnsAfter(
  layout: LogLayout,
  scrollColumns: number,
  step: ZoomStep,
  nextColumnPx: number,
): number {
  const { columns, columnPx, from, to, left, right, xOf } = layout;
  const endX = right - END_SPACE_PX;
  // An annulled range is several columns wide.
  const length = columns.length - (to - from) + Math.round((xOf(to) - xOf(from)) / columnPx);
  // This is negative for a log that does not fill the picture.
  const overflowAt = (px: number): number => length - Math.floor((endX - left) / px);
  const anchor = Math.min(scrollColumns, overflowAt(columnPx)) + (endX - step.from.x) / columnPx;
  const maxColumns = Math.max(0, overflowAt(nextColumnPx));
  return clamp(anchor - (endX - step.to.x) / nextColumnPx, 0, maxColumns);
}
