/**
 * The space-time view, a diagram with time on the horizontal axis, a lane for each actor, and
 * messages drawn between the lanes. `message-history.ts` accumulates the messages from the
 * run's events, and `use-excerpt.ts` loads those of one entry of the account.
 * `use-find-pattern.ts` seeks to a `MessagePattern`, such as a quorum write or a
 * failover, and `keyboard-navigation.ts` moves a cursor between events. `spacetime-table.tsx` is
 * the table version.
 */

import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { shownEntryKey } from '../../../../app/account/excerpts.ts';
import { markedStatementOf } from '../../../../app/own-statement/marks.ts';
import type { ZoomStep } from '../../../../graphics/render/zoom-gestures.ts';
import { clamp } from '../../../../graphics/scene/drawing/geometry.ts';
import type { HitTarget, Viewport } from '../../../../graphics/scene/drawing/picture.ts';
import {
  type CursorStop,
  cursorStopEntity,
  describeCursorStop,
} from '../../../../graphics/scene/spacetime/cursor.ts';
import {
  renderSpacetimeDiagram,
  type SpacetimeDiagram,
} from '../../../../graphics/scene/spacetime/diagram.ts';
import {
  createDiagramCache,
  type DiagramCache,
} from '../../../../graphics/scene/spacetime/diagram-cache.ts';
import { streakIdOfTarget } from '../../../../graphics/scene/spacetime/expanded-pill.ts';
import { frameTimeAxis } from '../../../../graphics/scene/spacetime/framing.ts';
import { withLegend } from '../../../../graphics/scene/spacetime/legend.ts';
import {
  END_PADDING_PX,
  MAX_PX_PER_MS,
  MIN_PX_PER_MS,
} from '../../../../graphics/scene/spacetime/spacetime-layout.ts';
import type { SpacetimeLayout } from '../../../../graphics/scene/spacetime/spacetime-types.ts';
import { useAppState, usePage, useRunSummary } from '../../../kit/hooks/page.ts';
import { useOwnStatement } from '../../hooks/use-own-statement.ts';
import { useRegisterZoomTarget } from '../../hooks/use-zoom-target.ts';
import { ViewCanvas } from '../frame/view-canvas.tsx';
import { HistoryLoader, useViewHistory } from '../frame/view-history.tsx';
import { ViewPlaceholder } from '../frame/view-placeholder.tsx';
import { findCursorStop, moveLaneCursor } from './keyboard-navigation.ts';
import { MESSAGE_HISTORY } from './message-history.ts';
import { SpacetimePanel } from './spacetime-panel.tsx';
import { SpacetimeTable } from './spacetime-table.tsx';
import { type ShownExcerpt, useExcerpt } from './use-excerpt.ts';
import { type SpacetimeReadout, useFindMessagePattern } from './use-find-pattern.ts';
import { useRecap } from './use-recap.ts';

const KEYBOARD_HINT =
  'Arrow keys move between events, Enter selects one, Page Up and Page Down scroll, and + and − zoom.';
const ZOOM_FACTOR = 1.3;
/** How far each key scrolls the diagram, in multiples of its visible width. */
const SCROLL_WIDTHS_BY_KEY: Readonly<Record<string, number>> = {
  PageUp: -0.8,
  PageDown: 0.8,
  Home: Number.NEGATIVE_INFINITY,
  End: Number.POSITIVE_INFINITY,
};

function SpacetimeView() {
  const shown = useExcerpt();
  const { isLoading } = shown;
  // A link shows no other picture first. Later, the diagram stays, and its buttons keep the focus.
  const [isOpening, setOpening] = useState(isLoading);
  if (isOpening && !isLoading) setOpening(false);
  if (isOpening) return <ViewPlaceholder />;
  return (
    <HistoryLoader history={MESSAGE_HISTORY}>
      <MessageDiagram {...shown} />
    </HistoryLoader>
  );
}

export const components = { Picture: SpacetimeView, Table: SpacetimeTable };

/** Draws the run as a space-time diagram. Follows the current time until the user scrolls back. */
function MessageDiagram({ excerpt, entryKey, isLoading }: ShownExcerpt) {
  const { player } = usePage();
  const latest = useViewHistory(MESSAGE_HISTORY);
  const history = () => excerpt?.history ?? latest();
  const drawFrame = useFrames(entryKey, isLoading);
  const [readOwn, readRecap] = [useOwnStatement(), useRecap()];
  const group = useAppState(({ focusGroup, focusPinned }) =>
    excerpt && !focusPinned ? excerpt.group : focusGroup,
  );
  const selected = useAppState((state) => state.hover ?? state.selection);
  const labels = useAppState((state) => state.settings.labels);
  // This changes the time axis, so it is stored with the zoom, whose `y` is 1 for idle time in full.
  const collapseIdle = useAppState((state) => state.viewZoom.y !== 1);
  const [hoveredMarkId, setHovered] = useState<string | null>(null);
  const [expandedStreak, setExpanded] = useState<string | null>(null);
  const { endUs, setEndUs, readout, onKey, scroll, findPattern } = useDiagramNavigation();
  const { pxPerMs, renderedScale, zoomBy } = useTimeScale();
  const onPanZoom = ({ factor, from, to }: ZoomStep, diagram: SpacetimeDiagram): void => {
    if (factor === 1) return void scroll(from.x - to.x, diagram);
    const { layout } = diagram;
    const options = { ...layout.options, pxPerMs: zoomBy(factor) };
    // Zooming during playback keeps following the current time.
    if (endUs === null && player.isPlaying()) return;
    // Compressed idle time does not scale, so the time under the pointer is located on the new axis.
    const anchorUs = layout.axis.usAt(layout.scrollPx + from.x - layout.leftPx);
    const axis = frameTimeAxis(history(), options, layout.widthPx - layout.leftPx);
    const scrollPx = axis.pxOf(anchorUs);
    setEndUs(endUsAfterScroll({ ...layout, axis, scrollPx }, layout.leftPx - to.x));
  };
  const toggle = (hitTarget: HitTarget): boolean => {
    const streakId = streakIdOfTarget(hitTarget);
    if (streakId !== null) setExpanded(streakId === expandedStreak ? null : streakId);
    return streakId !== null;
  };
  const render = (viewport: Viewport, cache?: DiagramCache): SpacetimeDiagram => {
    const display = {
      nowUs: player.shownUs(),
      excerpt,
      group: readout?.group ?? group,
      cursor: readout?.cursor ?? null,
      labels,
      selected,
      hoveredMarkId,
      pxPerMs,
      isPlaying: player.isPlaying(),
      collapseIdle,
      endUs,
      expandedStreak,
      ...(!excerpt && { marked: markedStatementOf(readOwn()), recap: readRecap() }),
    };
    return renderSpacetimeDiagram(player.view(), history(), display, viewport, cache);
  };
  return (
    <ViewCanvas<SpacetimeDiagram>
      label="Space-time: messages between instances and storage nodes over time"
      hint={KEYBOARD_HINT}
      readout={readout?.text ?? null}
      revision={() => `${player.count()} ${player.shownUs()} ${player.isPlaying()}`}
      onKey={onKey}
      onHover={(hitTarget) => setHovered(hitTarget?.id ?? null)}
      onClick={toggle}
      onPanZoom={onPanZoom}
      draw={(viewport) => {
        const diagram = drawFrame((cache) => render(viewport, cache));
        renderedScale.current = diagram.layout.axis.pxPerUs * 1_000;
        return diagram;
      }}
      isReady={() => !isLoading}
      print={(viewport) => withLegend(render(viewport))}
    >
      {(diagram) => <SpacetimePanel {...{ diagram, findPattern }} />}
    </ViewCanvas>
  );
}

/** Draws frames with one cache. The last frame stays while an excerpt loads. */
function useFrames(entryKey: string | undefined, isLoading: boolean) {
  const { player, store } = usePage();
  const [cache] = useState(createDiagramCache);
  const last = useRef<SpacetimeDiagram>(null);
  return (render: (cache: DiagramCache) => SpacetimeDiagram): SpacetimeDiagram => {
    // The player moves before React renders.
    const isCurrent = shownEntryKey(player, store.getState().viewZoom.entry) === entryKey;
    if (!last.current || (isCurrent && !isLoading)) last.current = render(cache);
    return last.current;
  };
}

/**
 * Manages the diagram's scroll position (`endUs`, the time at its right edge), the keyboard cursor
 * and the pattern search.
 */
function useDiagramNavigation() {
  const { player, director, store } = usePage();
  const endUs = useAppState((state) => state.viewZoom.x);
  const setEndUs = (x: number | null): void => store.getState().setViewZoom({ x });
  const [lastReadout, setLastReadout] = useState<SpacetimeReadout | null>(null);
  // The readout is valid only at the event where it was set. It is also cleared when the focused
  // group changes.
  const readout = useRunSummary(({ count }) => count === lastReadout?.eventCount)
    ? lastReadout
    : null;
  const focus = useAppState((state) => (state.focusPinned ? state.focusGroup : null));
  // biome-ignore lint/correctness/useExhaustiveDependencies: the effect must run whenever `focus` changes.
  useEffect(() => setLastReadout(null), [focus]);
  const findPattern = useFindMessagePattern((found) => {
    setEndUs(null);
    setLastReadout(focus === 'all' ? { ...found, group: null } : found);
  });
  const scroll = (dxPx: number, { layout }: SpacetimeDiagram): void =>
    setEndUs(endUsAfterScroll(layout, dxPx));
  const goTo = (stop: CursorStop, diagram: SpacetimeDiagram): void => {
    director.pause();
    const [text, group] = [describeCursorStop(diagram.layout, stop), readout?.group ?? null];
    setLastReadout({ cursor: stop, text, group, eventCount: player.count() });
    scroll(scrollToRevealPx(diagram.layout, stop.atUs), diagram);
  };
  const selectAtCursor = ({ layout }: SpacetimeDiagram): void => {
    const stop = readout?.cursor && findCursorStop(layout, readout.cursor);
    const entity = stop && cursorStopEntity(stop);
    if (entity) store.getState().select(entity);
  };
  const onKey = ({ key }: KeyboardEvent, diagram: SpacetimeDiagram): boolean => {
    const stop = moveLaneCursor(key, readout?.cursor ?? null, diagram);
    const widths = SCROLL_WIDTHS_BY_KEY[key];
    if (stop) goTo(stop, diagram);
    if (widths) scroll(widths * (diagram.layout.widthPx - diagram.layout.leftPx), diagram);
    if (key === 'Enter') selectAtCursor(diagram);
    if (key === 'Escape') setLastReadout(null);
    return stop !== undefined || widths !== undefined || key === 'Enter';
  };
  return { endUs, setEndUs, readout, onKey, scroll, findPattern };
}

/**
 * Manages the time scale. `pxPerMs` is the user's zoom level, or null for automatic scaling;
 * `renderedScale` is the scale actually in use.
 */
function useTimeScale() {
  const { setViewZoom } = usePage().store.getState();
  const pxPerMs = useAppState(({ viewZoom: { scale } }) =>
    scale === null ? null : clamp(scale, MIN_PX_PER_MS, MAX_PX_PER_MS),
  );
  const renderedScale = useRef(0);
  const zoomBy = (factor: number): number => {
    const scale = clamp(renderedScale.current * factor, MIN_PX_PER_MS, MAX_PX_PER_MS);
    setViewZoom({ scale });
    return scale;
  };
  useRegisterZoomTarget({
    zoomIn: () => zoomBy(ZOOM_FACTOR),
    zoomOut: () => zoomBy(1 / ZOOM_FACTOR),
    fit: () => setViewZoom({ scale: null, x: null }),
  });
  return { pxPerMs, renderedScale, zoomBy };
}

/** Returns null at the end of the diagram. */
function endUsAfterScroll(
  { axis, scrollPx, widthPx, leftPx }: SpacetimeLayout,
  dxPx: number,
): number | null {
  const insidePx = widthPx - leftPx;
  const endPx = insidePx + Math.max(0, scrollPx + dxPx);
  const remainingPx = Math.round(axis.lengthPx + END_PADDING_PX - endPx);
  return remainingPx <= 0 ? null : axis.usAt(endPx);
}

const SCROLL_MARGIN_PX = 40;

/** Returns the distance to scroll to bring a time into view, or 0 if it is already visible. */
function scrollToRevealPx({ xOf, leftPx, widthPx }: SpacetimeLayout, us: number): number {
  const x = xOf(us);
  return x - clamp(x, leftPx + SCROLL_MARGIN_PX, widthPx - SCROLL_MARGIN_PX);
}
