import { type RefObject, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { Camera } from '../../../graphics/render/camera.ts';
import type { PictureSize } from '../../../graphics/scene/drawing/picture.ts';
import { type ClusterLayout, clusterTopologyOf } from '../../../graphics/scene/layout/layout.ts';
import { useApp, usePage, useSummary } from '../hooks/page.ts';
import { useShowing } from '../hooks/showing.ts';
import { STILL, useCamera } from '../hooks/use-camera.ts';
import { useMedia } from '../hooks/use-media.ts';
import { useReducedMotion } from '../hooks/use-reduced-motion.ts';
import { useZoomable } from '../hooks/use-zoomable.ts';
import { loadedLater } from '../kit/later.tsx';
import { ClusterPicture } from '../painting/cluster-picture.ts';
import styles from './cluster-view.module.css';
import { useMessagePick } from './use-message-pick.ts';

const OverlayGrid = loadedLater(async () => (await import('../panels.tsx')).OverlayGrid);

/** A panel pulled up over the stage leaves a strip of it: in less than this nothing can be told. */
const MIN_HEIGHT_PX = 96;

/** The cluster's picture and the buttons over it. React only says where and how. */
export function ClusterView() {
  const { api } = usePage();
  const element = useRef<HTMLDivElement>(null);
  const { picture, viewport } = usePicture(element);
  const layoutIn = useClusterLayout(picture);
  const layout = useMemo(() => viewport && layoutIn(viewport), [viewport, layoutIn]);
  const { camera, transform } = useZoom(element, picture, layout);
  useMessagePick(element, picture, camera);
  const lost = useLostContext(element);
  useShowing(({ theme, size: other }) => {
    const placed = other ? layoutIn({ widthPx: other.width, heightPx: other.height }) : layout;
    return picture?.snapshot(theme, placed) ?? null;
  });
  const killMode = useApp((state) => state.killMode);
  const hasKilled = useSummary(({ interventions }) =>
    interventions.some(({ act }) => act.op === 'crash' || act.op === 'crash-zone'),
  );
  useSyncDisplayOptions(picture);
  useLayoutEffect(() => {
    if (!picture || !layout) return;
    picture.place(layout);
    api.setDisplayList(() => picture.displayList());
    api.setReady();
  }, [picture, layout, api]);
  return (
    <div
      ref={element}
      className={styles['room']}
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
      {lost ? (
        <p role="alert" className={styles['lost']}>
          The browser temporarily cleared the diagram. It will be redrawn automatically, and its
          buttons still work.
        </p>
      ) : null}
    </div>
  );
}

/** Takes over the picture that is there already, or makes one. */
function usePicture(element: RefObject<HTMLElement | null>) {
  const { picture: first, player } = usePage();
  const [picture, setPicture] = useState<ClusterPicture | null>(null);
  const [viewport, setViewport] = useState<PictureSize | null>(null);
  // Before the browser paints: what is already drawn must not be gone for a frame.
  useLayoutEffect(() => {
    if (!element.current) return;
    const made = first.take() ?? new ClusterPicture(element.current, player);
    element.current.prepend(made.frame);
    made.onResize = () => setViewport(made.host.viewport);
    made.onResize();
    setPicture(made);
    return () => made.destroy();
  }, [element, first, player]);
  return { picture, viewport };
}

/** Where everything stands in some room, for this cluster; the same function as long as nothing about that changes. */
function useClusterLayout(picture: ClusterPicture | null) {
  const coarsePointer = useMedia('(pointer: coarse)');
  const focusGroup = useApp((state) => state.focusGroup);
  // Zones and nodes are in sight anyway.
  const selected = useApp(({ selection }) =>
    selection?.kind === 'node' || selection?.kind === 'zone' ? null : (selection?.id ?? null),
  );
  // A view is new at every event; what decides about places hardly ever changes.
  const view = useSummary((summary) => summary.view);
  const fleet = view && JSON.stringify(clusterTopologyOf(view));
  return useMemo(() => {
    const options = { coarsePointer, focusGroup, selected };
    return (viewport: PictureSize) =>
      fleet && picture ? picture.layoutIn(viewport, options) : null;
  }, [picture, fleet, coarsePointer, focusGroup, selected]);
}

/** Zoom and pan; the buttons move with the picture. */
function useZoom(
  element: RefObject<HTMLElement | null>,
  picture: ClusterPicture | null,
  layout: ClusterLayout | null,
) {
  const camera = useRef<Camera | null>(null);
  const [transform, setTransform] = useState(STILL);
  const isClose = useRef(false);
  useCamera(element, {
    viewport: layout?.viewport ?? null,
    handle: camera,
    moved(transform) {
      if (transform.k === 1 && !isClose.current) return;
      isClose.current = transform.k > 1;
      picture?.host.setCamera(transform);
      setTransform(transform);
    },
  });
  const { store } = usePage();
  const findHitTarget = (id: string | undefined) =>
    layout?.hitTargets.find(
      (each) => each.id === id || each.segments?.some((segmentId) => segmentId === id),
    );
  useZoomable({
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
  const moreContrast = useMedia('(prefers-contrast: more)');
  const labels = useApp((state) => state.settings.labels);
  const selection = useApp((state) => state.selection);
  const hover = useApp((state) => state.hover);
  const focusGroup = useApp((state) => state.focusGroup);
  const followedTxn = useApp((state) => state.followedTxn);
  const awaited = useSummary(({ status }) => status.awaited);
  useLayoutEffect(() => {
    const meant = { selection, hover, focusGroup, followedTxn, awaited };
    picture?.setDisplayOptions({ ...meant, reducedMotion, moreContrast, labels });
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
function useLostContext(container: RefObject<HTMLElement | null>): boolean {
  const [lost, setLost] = useState(false);
  useEffect(() => {
    const element = container.current;
    const away = (): void => setLost(true);
    const back = (): void => setLost(false);
    // These events do not bubble, but they can be caught on their way down.
    element?.addEventListener('contextlost', away, true);
    element?.addEventListener('contextrestored', back, true);
    return () => {
      element?.removeEventListener('contextlost', away, true);
      element?.removeEventListener('contextrestored', back, true);
    };
  }, [container]);
  return lost;
}
