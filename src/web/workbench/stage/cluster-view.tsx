import { type RefObject, useEffect, useLayoutEffect, useRef, useState } from 'react';
import type { ClusterChoices } from '../../../app/frames/frame-reader.ts';
import type { AppState } from '../../../app/store/app-store.ts';
import type { PictureSize } from '../../../graphics/scene/drawing/picture.ts';
import { isDeepEqual } from '../../../graphics/scene/drawing/same-items.ts';
import { useAppState, usePage, useRunSummary } from '../../kit/hooks/page.ts';
import { useMediaQuery } from '../../kit/hooks/use-media.ts';
import { useReducedMotion } from '../../kit/hooks/use-reduced-motion.ts';
import { useViewExport } from '../../kit/hooks/use-view-export.ts';
import { ClusterPainter } from '../painting/cluster-painter.ts';
import styles from './cluster-view.module.css';
import { type Grid, placeGrid } from './grid-targets.ts';
import { OverlayGrid } from './overlay-grid.tsx';
import { useMachineZoom } from './use-machine-zoom.ts';
import { useMessageClicks } from './use-message-clicks.ts';

/**
 * Below this height the diagram is unreadable and is hidden. This happens when a panel is pulled up
 * over the stage.
 */
const MIN_HEIGHT_PX = 96;

/**
 * The cluster diagram and its overlay buttons. `ClusterPainter` follows the player and the store by
 * itself, and React renders only when a button has moved.
 */
export function ClusterDiagram() {
  const { api } = usePage();
  const element = useRef<HTMLDivElement>(null);
  const { painter, viewport, grid } = useClusterPainter(element);
  useMachineZoom(element, grid);
  useMessageClicks(element, painter);
  const isContextLost = useCanvasContextLost(element);
  useViewExport((theme) => painter?.snapshot(theme) ?? null);
  const killMode = useAppState((state) => state.killMode);
  const hasKilled = useRunSummary(({ interventions }) =>
    interventions.some(({ act }) => act.op === 'crash' || act.op === 'crash-zone'),
  );
  useLayoutEffect(() => {
    if (!painter) return;
    api.setDisplayList(() => painter.displayList());
    api.setReady();
  }, [painter, api]);
  return (
    <div
      ref={element}
      className={styles['viewport']}
      data-slim={(viewport && viewport.heightPx < MIN_HEIGHT_PX) || undefined}
      data-kill={killMode ? (hasKilled ? 'active' : 'prompt') : undefined}
    >
      {grid ? <OverlayGrid {...grid} /> : null}
      {isContextLost ? (
        <p role="alert" className={styles['context-lost']}>
          The browser temporarily cleared the diagram. It will be redrawn automatically, and its
          buttons still work.
        </p>
      ) : null}
    </div>
  );
}

function choicesOf(state: AppState): ClusterChoices {
  const { selection, hover, focusGroup, followedTxn, opened = null, settings, summary } = state;
  const [{ labels }, { awaited }] = [settings, summary.status];
  return { selection, hover, focusGroup, followedTxn, opened, labels, awaited };
}

function useClusterPainter(element: RefObject<HTMLElement | null>) {
  const { player, store } = usePage();
  const [painter, setPainter] = useState<ClusterPainter | null>(null);
  const [viewport, setViewport] = useState<PictureSize | null>(null);
  const [grid, setGrid] = useState<Grid | null>(null);
  const reducedMotion = useReducedMotion();
  const moreContrast = useMediaQuery('(prefers-contrast: more)');
  const isTouch = useMediaQuery('(pointer: coarse)');
  useLayoutEffect(() => {
    if (!element.current) return;
    const instance = new ClusterPainter(element.current, player);
    instance.onResize = () => setViewport(instance.host.viewport);
    instance.onResize();
    setPainter(instance);
    return () => instance.destroy();
  }, [element, player]);
  useLayoutEffect(() => {
    if (!painter) return;
    let placed: Grid | null = null;
    painter.onFrame = (frame) => {
      const next = placeGrid(frame, isTouch);
      if (isDeepEqual(placed, next)) return;
      placed = next;
      setGrid(next);
    };
    let choices: ClusterChoices | null = null;
    const update = (): void => {
      const next = choicesOf(store.getState());
      if (isDeepEqual(choices, next)) return;
      choices = next;
      painter.setOptions({ ...next, reducedMotion, moreContrast, isTouch });
    };
    update();
    return store.subscribe((now, before) => {
      if (now.summary !== before.summary) painter.hasNewCaption = true;
      update();
    });
  }, [painter, store, reducedMotion, moreContrast, isTouch]);
  return { painter, viewport, grid };
}

/**
 * Returns true while the canvas context is lost, which can happen when the browser is low on
 * memory.
 */
function useCanvasContextLost(container: RefObject<HTMLElement | null>): boolean {
  const [lost, setLost] = useState(false);
  useEffect(() => {
    const element = container.current;
    const onLost = (): void => setLost(true);
    const onRestored = (): void => setLost(false);
    // These events do not bubble, so listen in the capture phase.
    element?.addEventListener('contextlost', onLost, true);
    element?.addEventListener('contextrestored', onRestored, true);
    return () => {
      element?.removeEventListener('contextlost', onLost, true);
      element?.removeEventListener('contextrestored', onRestored, true);
    };
  }, [container]);
  return lost;
}
