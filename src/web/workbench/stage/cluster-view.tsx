import { type RefObject, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { Camera } from '../../../graphics/render/camera.ts';
import type { PictureSize } from '../../../graphics/scene/drawing/picture.ts';
import { type ClusterLayout, clusterTopologyOf } from '../../../graphics/scene/layout/layout.ts';
import { useAppState, usePage, useRunSummary } from '../hooks/page.ts';
import { IDENTITY_TRANSFORM, useCamera } from '../hooks/use-camera.ts';
import { useMediaQuery } from '../hooks/use-media.ts';
import { useReducedMotion } from '../hooks/use-reduced-motion.ts';
import { useViewExport } from '../hooks/use-view-export.ts';
import { useRegisterZoomTarget } from '../hooks/use-zoom-target.ts';
import { lazyComponent } from '../kit/lazy-component.tsx';
import { ClusterPicture } from '../painting/cluster-picture.ts';
import styles from './cluster-view.module.css';
import { useSelectMessageOnClick } from './use-select-message-on-click.ts';

const OverlayGrid = lazyComponent(async () => (await import('../panels.tsx')).OverlayGrid);

/** A panel pulled up over the stage leaves a strip of it: in less than this nothing can be told. */
const MIN_HEIGHT_PX = 96;

/** The cluster's picture and the buttons over it. React only says where and how. */
export function ClusterView() {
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
    if (!picture || !layout) return;
    picture.setLayout(layout);
    api.setDisplayList(() => picture.displayList());
    api.setReady();
  }, [picture, layout, api]);
  return (
    <div
      ref={element}
      className={styles['viewport']}
      data-slim={(viewport && viewport.heightPx < MIN_HEIGHT_PX) || undefined}
      data-kill={killMode ? (hasKilled ? 'goes on' : 'invites') : undefined}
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

/** Takes over the picture that is there already, or makes one. */
function useClusterPicture(element: RefObject<HTMLElement | null>) {
  const { picture: initialPicture, player } = usePage();
  const [picture, setPicture] = useState<ClusterPicture | null>(null);
  const [viewport, setViewport] = useState<PictureSize | null>(null);
  // Before the browser paints: what is already drawn must not be gone for a frame.
  useLayoutEffect(() => {
    if (!element.current) return;
    const instance = initialPicture.take() ?? new ClusterPicture(element.current, player);
    element.current.prepend(instance.frame);
    instance.onResize = () => setViewport(instance.host.viewport);
    instance.onResize();
    setPicture(instance);
    return () => instance.destroy();
  }, [element, initialPicture, player]);
  return { picture, viewport };
}

/** Where everything stands in some room, for this cluster; the same function as long as nothing about that changes. */
function useClusterLayout(picture: ClusterPicture | null) {
  const coarsePointer = useMediaQuery('(pointer: coarse)');
  const focusGroup = useAppState((state) => state.focusGroup);
  // Zones and nodes are in sight anyway.
  const selected = useAppState(({ selection }) =>
    selection?.kind === 'node' || selection?.kind === 'zone' ? null : (selection?.id ?? null),
  );
  // A view is new at every event; what decides about places hardly ever changes.
  const view = useRunSummary((summary) => summary.view);
  const topologyKey = view && JSON.stringify(clusterTopologyOf(view));
  return useMemo(() => {
    const options = { coarsePointer, focusGroup, selected };
    return (viewport: PictureSize) =>
      topologyKey && picture ? picture.computeLayout(viewport, options) : null;
  }, [picture, topologyKey, coarsePointer, focusGroup, selected]);
}

/** Zoom and pan; the buttons move with the picture. */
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
      // The middle of the picture has nothing but wires.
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

/** A browser short of memory may take a canvas away; it tells when, and when it is back. */
function useCanvasContextLost(container: RefObject<HTMLElement | null>): boolean {
  const [lost, setLost] = useState(false);
  useEffect(() => {
    const element = container.current;
    const onLost = (): void => setLost(true);
    const onRestored = (): void => setLost(false);
    // These events do not bubble, but they can be caught on their way down.
    element?.addEventListener('contextlost', onLost, true);
    element?.addEventListener('contextrestored', onRestored, true);
    return () => {
      element?.removeEventListener('contextlost', onLost, true);
      element?.removeEventListener('contextrestored', onRestored, true);
    };
  }, [container]);
  return lost;
}
