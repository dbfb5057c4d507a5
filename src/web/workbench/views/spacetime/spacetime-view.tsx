import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { clamp } from '../../../../graphics/scene/drawing/geometry.ts';
import type { HitTarget } from '../../../../graphics/scene/drawing/picture.ts';
import {
  type CursorStop,
  cursorStopEntity,
  describeCursorStop,
} from '../../../../graphics/scene/spacetime/cursor.ts';
import {
  renderSpacetimeDiagram,
  type SpacetimeDiagram,
} from '../../../../graphics/scene/spacetime/diagram.ts';
import { streakIdOfTarget } from '../../../../graphics/scene/spacetime/opened.ts';
import { MAX_PX_PER_MS, MIN_PX_PER_MS } from '../../../../graphics/scene/spacetime/plan.ts';
import type { SpacetimeLayout } from '../../../../graphics/scene/spacetime/seen.ts';
import { useApp, usePage, useSummary } from '../../hooks/page.ts';
import { useZoomable } from '../../hooks/use-zoomable.ts';
import { ViewPicture } from '../frame/view-picture.tsx';
import { cursorAfter, stopOf } from './moves.ts';
import { SpacetimePanel } from './spacetime-telling.tsx';
import { type Reading, useFind } from './use-find.ts';
import { useMessages } from './use-messages.ts';

const HINT =
  'Arrow keys move between events, Enter selects one, Page Up and Page Down scroll, and + and − zoom.';
const ZOOM = 1.3;
/** How far a key moves the picture, in its widths. */
const SCROLLS: Readonly<Record<string, number>> = {
  PageUp: -0.8,
  PageDown: 0.8,
  Home: Number.NEGATIVE_INFINITY,
  End: Number.POSITIVE_INFINITY,
};

/** A run as a space-time diagram. Follows the present until somebody scrolls back. */
export function SpacetimeView() {
  const { player } = usePage();
  const history = useMessages();
  const group = useApp((state) => state.focusGroup);
  const selected = useApp((state) => state.hover ?? state.selection);
  const labels = useApp((state) => state.settings.labels);
  const { pxPerMs, shown, zoom } = useScale();
  const [collapseIdle, setFolds] = useState(true);
  const [hoveredMarkId, setPointed] = useState<string | null>(null);
  const [expandedStreak, setOpened] = useState<string | null>(null);
  const { endUs, at, onKey, scroll, find } = useCursor();
  const toggle = (hitTarget: HitTarget): boolean => {
    const run = streakIdOfTarget(hitTarget);
    if (run !== null) setOpened(run === expandedStreak ? null : run);
    return run !== null;
  };
  return (
    <ViewPicture<SpacetimeDiagram>
      label="Space-time: messages between instances and storage nodes over time"
      hint={HINT}
      reading={at?.text ?? null}
      stamp={() => `${player.count()} ${player.shownUs()}`}
      onKey={onKey}
      onPoint={(hitTarget) => setPointed(hitTarget?.id ?? null)}
      onPress={toggle}
      onPan={scroll}
      onZoom={zoom}
      draw={(viewport) => {
        const cursor = at?.cursor ?? null;
        const now = { nowUs: player.shownUs(), group: at?.group ?? group };
        const display = {
          ...now,
          labels,
          selected,
          hoveredMarkId,
          cursor,
          pxPerMs,
          collapseIdle,
          endUs,
          expandedStreak,
        };
        const diagram = renderSpacetimeDiagram(player.view(), history(), display, viewport);
        shown.current = diagram.layout.axis.pxPerUs * 1_000;
        return diagram;
      }}
    >
      {(diagram) => <SpacetimePanel {...{ diagram, find }} onFolds={setFolds} />}
    </ViewPicture>
  );
}

/** Where the picture ends and what is read in it. */
function useCursor() {
  const { player, store } = usePage();
  const [endUs, setEndUs] = useState<number | null>(null);
  const [read, setRead] = useState<Reading | null>(null);
  // What is read belongs to its moment: with another one, or another group, the picture goes its own way again.
  const at = useSummary(({ count }) => count === read?.count) ? read : null;
  const focus = useApp((state) => (state.focusPinned ? state.focusGroup : null));
  // biome-ignore lint/correctness/useExhaustiveDependencies: it is the change that matters.
  useEffect(() => setRead(null), [focus]);
  const find = useFind((found) => {
    setEndUs(null);
    setRead(focus === 'all' ? { ...found, group: null } : found);
  });
  const scroll = (dxPx: number, { layout }: SpacetimeDiagram): void =>
    setEndUs(endAfter(layout, dxPx));
  const goTo = (stop: CursorStop, diagram: SpacetimeDiagram): void => {
    player.pause();
    const text = describeCursorStop(diagram.layout, stop);
    setRead({ cursor: stop, text, group: at?.group ?? null, count: player.count() });
    scroll(hiddenPx(diagram.layout, stop.atUs), diagram);
  };
  const enter = ({ layout }: SpacetimeDiagram): void => {
    const here = at?.cursor && stopOf(layout, at.cursor);
    const entity = here && cursorStopEntity(here);
    if (entity) store.getState().select(entity);
  };
  const onKey = ({ key }: KeyboardEvent, diagram: SpacetimeDiagram): boolean => {
    const stop = cursorAfter(key, at?.cursor ?? null, diagram);
    const widths = SCROLLS[key];
    if (stop) goTo(stop, diagram);
    if (widths) scroll(widths * (diagram.layout.widthPx - diagram.layout.leftPx), diagram);
    if (key === 'Enter') enter(diagram);
    if (key === 'Escape') setRead(null);
    return stop !== undefined || widths !== undefined || key === 'Enter';
  };
  return { endUs, at, onKey, scroll, find };
}

/** The time scale: chosen by a person, or null while the picture chooses; `shown` is the one in use. */
function useScale() {
  const [pxPerMs, setPxPerMs] = useState<number | null>(null);
  const shown = useRef(0);
  const zoom = (direction: 1 | -1): void =>
    setPxPerMs(clamp(shown.current * ZOOM ** direction, MIN_PX_PER_MS, MAX_PX_PER_MS));
  useZoomable({ zoomIn: () => zoom(1), zoomOut: () => zoom(-1), fit: () => setPxPerMs(null) });
  return { pxPerMs, shown, zoom };
}

/** The moment at the right edge after scrolling; null where the present is in the picture again. */
function endAfter(
  { axis, scrollPx, widthPx, leftPx }: SpacetimeLayout,
  dxPx: number,
): number | null {
  const insidePx = widthPx - leftPx;
  const endPx = Math.max(insidePx, Math.min(axis.lengthPx, scrollPx + insidePx) + dxPx);
  return axis.lengthPx <= endPx ? null : axis.usAt(endPx);
}

const EDGE_PX = 40;

/** How far a moment lies outside of the picture. */
function hiddenPx({ xOf, leftPx, widthPx }: SpacetimeLayout, us: number): number {
  const x = xOf(us);
  return x - clamp(x, leftPx + EDGE_PX, widthPx - EDGE_PX);
}
