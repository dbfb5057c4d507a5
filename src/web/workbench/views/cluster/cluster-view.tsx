import { type RefObject, type SyntheticEvent, useLayoutEffect, useRef, useState } from 'react';
import { FrameReader } from '../../../../app/cluster/frame-reader.ts';
import { headlineWithCaveat } from '../../../../app/sandbox/shown-state.ts';
import { findSegment } from '../../../../app/selectors/segments.ts';
import type { EntityRef } from '../../../../app/store/app-store.ts';
import type { ClusterTarget } from '../../../../graphics/scene/cluster/display.ts';
import type { ClusterView } from '../../../../sim/aurora/view/view.ts';
import { findHostView } from '../../../../status/components/nodes.ts';
import { type PageServices, usePage } from '../../../kit/hooks/page.ts';
import { useListeners } from '../../../kit/hooks/use-listeners.ts';
import { useMediaQuery } from '../../../kit/hooks/use-media.ts';
import { useViewExport } from '../../../kit/hooks/use-view-export.ts';
import { activateTarget } from '../../../picture/activate-target.ts';
import { MapControls } from '../../../picture/map-controls.ts';
import { usePictureHost } from '../../../screen/use-picture-host.ts';
import { startPainting } from './cluster-painter.ts';
import styles from './cluster-view.module.css';
import { connectMachineZoom } from './machine-zoom.ts';
import { moveFocus, updateToolbar } from './toolbar.ts';

/**
 * Below this height the diagram is unreadable and is hidden. This happens when a panel is pulled up
 * over the stage.
 */
const MIN_HEIGHT_PX = 96;

/** The cluster diagram. It is painted outside React, so playback does not render this component. */
export function ClusterDiagram() {
  const { store } = usePage();
  const element = useRef<HTMLDivElement>(null);
  const { host, viewport } = useClusterPicture(element) ?? {};
  // A browser that is low on memory can take the canvas's context. These events do not bubble.
  const [isContextLost, setContextLost] = useState(false);
  useListeners(element, (container, signal) => {
    const options = { capture: true, signal };
    container.addEventListener('contextlost', () => setContextLost(true), options);
    container.addEventListener('contextrestored', () => setContextLost(false), options);
  });
  const entityOf = ({ target }: SyntheticEvent) => host?.buttons.entityOf(target) ?? null;
  const { setHover } = store.getState();
  return (
    <div
      ref={element}
      role="toolbar"
      aria-label="Cluster"
      className={styles['viewport']}
      data-slim={(viewport && viewport.heightPx < MIN_HEIGHT_PX) || undefined}
      data-keys="stage"
      onPointerOver={(event) => setHover(entityOf(event))}
      onPointerOut={() => setHover(null)}
      onFocus={() => host && updateToolbar(host, store.getState().selection)}
      onKeyDownCapture={({ nativeEvent }) => host && moveFocus(host, nativeEvent)}
      // Space toggles playback, so prevent it from also activating the focused button.
      onKeyUp={(event) => event.key === ' ' && event.preventDefault()}
    >
      {isContextLost ? (
        <p role="alert" className={styles['context-lost']}>
          The browser temporarily cleared the diagram. It will be redrawn automatically, and its
          buttons still work.
        </p>
      ) : null}
    </div>
  );
}

function activate({ player, store, act }: PageServices, target: ClusterTarget): void {
  const { action, opens, entity } = target;
  const { setOpened, setFocusGroup, select, selection } = store.getState();
  activateTarget(target, {
    act,
    open: setOpened,
    showRecord: (lsn) => select({ kind: 'record', id: String(lsn) }),
    select,
  });
  const segment = entity?.kind === 'segment' && findSegment(player.view(), entity.id);
  if (segment) setFocusGroup(segment.group);
  // Keys such as X act on the selection, which must not stay on another node than the clicked one.
  const clicked = opens ? machineRef(player.view(), opens.id) : action && entity;
  if (selection && clicked) select(clicked);
}

const machineRef = (view: ClusterView, id: string): EntityRef => ({
  kind: findHostView(view, id) ? 'node' : 'instance',
  id,
});

function useClusterPicture(element: RefObject<HTMLElement | null>) {
  const page = usePage();
  const { sandbox } = page;
  const picture = usePictureHost<ClusterTarget>(element, (target) => activate(page, target));
  const [reader] = useState(() => new FrameReader(page.app.player, page.ownStatement));
  const [mapControls] = useState(() => new MapControls(sandbox.choices));
  const moreContrast = useMediaQuery('(prefers-contrast: more)');
  const isTouch = useMediaQuery('(pointer: coarse)');
  useLayoutEffect(() => {
    if (!picture?.viewport.widthPx || !picture.viewport.heightPx) return;
    const preferences = { moreContrast, isTouch };
    return startPainting(page.app, sandbox, picture.host, reader, mapControls, preferences);
  }, [page, sandbox, picture, reader, mapControls, moreContrast, isTouch]);
  const host = picture?.host;
  useLayoutEffect(() => {
    if (!host || !element.current) return;
    // The toolbar names the buttons as a whole, and their names describe the picture.
    host.drawing.ariaHidden = 'true';
    Object.assign(host.buttons.root, { role: null, ariaLabel: null });
    page.api.setReady();
    return connectMachineZoom(page.app, element.current, host);
  }, [page, host, element]);
  useViewExport(
    (theme) => host?.snapshot(theme) ?? null,
    undefined,
    () => headlineWithCaveat(sandbox.state.getState()),
  );
  return picture;
}
