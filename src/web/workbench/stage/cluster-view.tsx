import { type RefObject, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { Camera } from '../../../graphics/render/camera.ts';
import type { PictureSize } from '../../../graphics/scene/drawing/picture.ts';
import { type ClusterLayout, layoutTopologyOf } from '../../../graphics/scene/layout/layout.ts';
import { useAppState, useClusterValue, usePage, useRunSummary } from '../../kit/hooks/page.ts';
import { useMediaQuery } from '../../kit/hooks/use-media.ts';
import { useReducedMotion } from '../../kit/hooks/use-reduced-motion.ts';
import { useViewExport } from '../../kit/hooks/use-view-export.ts';
import { IDENTITY_TRANSFORM, useCamera } from '../hooks/use-camera.ts';
import { useRegisterZoomTarget } from '../hooks/use-zoom-target.ts';
import { ClusterPicture } from '../painting/cluster-picture.ts';
import styles from './cluster-view.module.css';
import { OverlayGrid } from './overlay-grid.tsx';
import { useSelectMessageOnClick } from './use-select-message-on-click.ts';

/**
 * Below this height the diagram is unreadable and is hidden. This happens when a panel is pulled up
 * over the stage.
 */
const MIN_HEIGHT_PX = 96;

/**
 * The cluster diagram and its overlay buttons. React supplies the layout and display options, and
 * `ClusterPicture` does the painting.
 */
export function ClusterDiagram() {
  const { api } = usePage();
  const element = useRef<HTMLDivElement>(null);
  const { picture, viewport } = useClusterPicture(element);
  const layoutFor = useClusterLayout(picture);
  const layout = useMemo(() => viewport && layoutFor(viewport), [viewport, layoutFor]);
  const { camera, transform } = useClusterZoom(element, picture, layout);
  useSelectMessageOnClick(element, picture, camera);
  const isContextLost = useCanvasContextLost(element);
  useViewExport(({ theme, size: requestedSize }) => {
    const snapshotLayout = requestedSize
      ? layoutFor({ widthPx: requestedSize.width, heightPx: requestedSize.height })
      : layout;
    return picture?.snapshot(theme, snapshotLayout) ?? null;
  });
  const killMode = useAppState((state) => state.killMode);
  const hasKilled = useRunSummary(({ interventions }) =>
    interventions.some(({ act }) => act.op === 'crash' || act.op === 'crash-zone'),
  );
  useSyncDisplayOptions(picture);
  useLayoutEffect(() => {
    if (!picture) return;
    if (layout) {
      picture.setLayout(layout);
      api.setDisplayList(() => picture.displayList());
    }
    // A stage without a size, as in a hidden iframe, has no first frame to wait for.
    if (layout || !viewport?.widthPx || !viewport.heightPx) api.setReady();
  }, [picture, viewport, layout, api]);
  return (
    <div
      ref={element}
      className={styles['viewport']}
      data-slim={(viewport && viewport.heightPx < MIN_HEIGHT_PX) || undefined}
      data-kill={killMode ? (hasKilled ? 'active' : 'prompt') : undefined}
    >
      {layout ? (
        <OverlayGrid
          hitTargets={layout.hitTargets}
          hexagon={layout.hexagon}
          transform={transform}
        />
      ) : null}
      {isContextLost ? (
        <p role="alert" className={styles['context-lost']}>
          The browser temporarily cleared the diagram. It will be redrawn automatically, and its
          buttons still work.
        </p>
      ) : null}
    </div>
  );
}

function useClusterPicture(element: RefObject<HTMLElement | null>) {
  const { player } = usePage();
  const [picture, setPicture] = useState<ClusterPicture | null>(null);
  const [viewport, setViewport] = useState<PictureSize | null>(null);
  useLayoutEffect(() => {
    if (!element.current) return;
    const instance = new ClusterPicture(element.current, player);
    instance.onResize = () => setViewport(instance.host.viewport);
    instance.onResize();
    setPicture(instance);
    return () => instance.destroy();
  }, [element, player]);
  return { picture, viewport };
}

/**
 * Returns a function that lays out the cluster for a viewport. The function's identity changes only
 * when a layout input changes.
 */
function useClusterLayout(picture: ClusterPicture | null) {
  const coarsePointer = useMediaQuery('(pointer: coarse)');
  const focusGroup = useAppState((state) => state.focusGroup);
  // Zones and nodes are always visible, so selecting them does not affect the layout.
  const selected = useAppState(({ selection }) =>
    selection?.kind === 'node' || selection?.kind === 'zone' ? null : (selection?.id ?? null),
  );
  // The view changes on every event but its topology rarely does, so memoize on the serialized
  // topology.
  const topologyKey = useClusterValue((view) => JSON.stringify(layoutTopologyOf(view)));
  return useMemo(() => {
    const options = { coarsePointer, focusGroup, selected };
    return (viewport: PictureSize) =>
      topologyKey && picture ? picture.computeLayout(viewport, options) : null;
  }, [picture, topologyKey, coarsePointer, focusGroup, selected]);
}

/**
 * Sets up zoom and pan. Returns the camera and its transform, which keeps the overlay buttons
 * aligned with the picture.
 */
function useClusterZoom(
  element: RefObject<HTMLElement | null>,
  picture: ClusterPicture | null,
  layout: ClusterLayout | null,
) {
  const camera = useRef<Camera | null>(null);
  const [transform, setTransform] = useState(IDENTITY_TRANSFORM);
  const isZoomedIn = useRef(false);
  useCamera(element, {
    viewport: layout?.viewport ?? null,
    cameraRef: camera,
    onTransform(next) {
      if (next.k === 1 && !isZoomedIn.current) return;
      isZoomedIn.current = next.k > 1;
      picture?.host.setCamera(next);
      setTransform(next);
    },
  });
  const { store } = usePage();
  const findHitTarget = (id: string | undefined) =>
    layout?.hitTargets.find(
      (each) => each.id === id || each.segments?.some((segmentId) => segmentId === id),
    );
  useRegisterZoomTarget({
    zoomIn: () => {
      const target = findHitTarget(store.getState().selection?.id);
      // Zoom toward the selection, or else the protection group hexagon. The center of the picture
      // contains only connection lines.
      const to = target
        ? { x: target.x + target.w / 2, y: target.y + target.h / 2 }
        : layout?.hexagon;
      camera.current?.zoomIn(to);
    },
    zoomOut: () => camera.current?.zoomOut(),
    fit: () => camera.current?.fit(),
    zoomTo: ({ id }) => {
      const target = findHitTarget(id);
      if (!target) return false;
      if (transform.k > 1) camera.current?.fit();
      else camera.current?.zoomTo(target);
      return true;
    },
  });
  return { camera, transform };
}

function useSyncDisplayOptions(picture: ClusterPicture | null): void {
  const reducedMotion = useReducedMotion();
  const moreContrast = useMediaQuery('(prefers-contrast: more)');
  const labels = useAppState((state) => state.settings.labels);
  const selection = useAppState((state) => state.selection);
  const hover = useAppState((state) => state.hover);
  const focusGroup = useAppState((state) => state.focusGroup);
  const followedTxn = useAppState((state) => state.followedTxn);
  const awaited = useRunSummary(({ status }) => status.awaited);
  useLayoutEffect(() => {
    const highlights = { selection, hover, focusGroup, followedTxn, awaited };
    picture?.setDisplayOptions({ ...highlights, reducedMotion, moreContrast, labels });
  }, [
    picture,
    selection,
    hover,
    focusGroup,
    followedTxn,
    awaited,
    reducedMotion,
    moreContrast,
    labels,
  ]);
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
