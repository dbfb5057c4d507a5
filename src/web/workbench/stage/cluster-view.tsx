import {
  type RefObject,
  type SyntheticEvent,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import { performActWithToast } from '../../../app/commands/acts.ts';
import { FrameReader } from '../../../app/frames/frame-reader.ts';
import { findSegment } from '../../../app/selectors/segments.ts';
import type { ClusterTarget } from '../../../graphics/scene/cluster/display.ts';
import { type PageServices, useAppState, usePage, useRunSummary } from '../../kit/hooks/page.ts';
import { useMediaQuery } from '../../kit/hooks/use-media.ts';
import { useReducedMotion } from '../../kit/hooks/use-reduced-motion.ts';
import { useViewExport } from '../../kit/hooks/use-view-export.ts';
import { usePictureHost } from '../../screen/use-picture-host.ts';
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
  const isContextLost = useCanvasContextLost(element);
  const killMode = useAppState((state) => state.killMode);
  const hasKilled = useRunSummary(({ interventions }) =>
    interventions.some(({ act }) => act.op === 'crash' || act.op === 'crash-zone'),
  );
  const entityOf = ({ target }: SyntheticEvent) => host?.buttons.targetOf(target)?.entity ?? null;
  const { setHover } = store.getState();
  return (
    <div
      ref={element}
      role="toolbar"
      aria-label="Cluster"
      className={styles['viewport']}
      data-slim={(viewport && viewport.heightPx < MIN_HEIGHT_PX) || undefined}
      data-kill={killMode ? (hasKilled ? 'active' : 'prompt') : undefined}
      data-keys="stage"
      onPointerOver={(event) => setHover(entityOf(event))}
      onPointerOut={() => setHover(null)}
      onDoubleClick={(event) => {
        const entity = entityOf(event);
        if (entity && !killMode) store.getState().zoomable?.zoomTo?.(entity);
      }}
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

function activate({ player, store }: PageServices, target: ClusterTarget): void {
  const { action, leadsTo, opens, lsn, entity } = target;
  const { setTab, setOpened, setFocusGroup, select, selection } = store.getState();
  if (action?.act) performActWithToast(player, store, action.act);
  else if (leadsTo) setTab(leadsTo);
  else if (opens !== undefined) setOpened(opens);
  else if (lsn !== undefined) select({ kind: 'record', id: String(lsn) });
  else if (entity) select(entity);
  const segment = entity?.kind === 'segment' && findSegment(player.view(), entity.id);
  if (segment) setFocusGroup(segment.group);
  // Keys such as X act on the selection, which must not stay on another node than the opened one.
  if (opens && selection) {
    const isNode = player.view().hosts.some(({ id }) => id === opens.id);
    select({ kind: isNode ? 'node' : 'instance', id: opens.id });
  }
}

function useClusterPicture(element: RefObject<HTMLElement | null>) {
  const page = usePage();
  const picture = usePictureHost<ClusterTarget>(element, (target) => activate(page, target));
  const [reader] = useState(() => new FrameReader(page.player, page.ownStatement));
  const painter = useRef<ReturnType<typeof startPainting>>(null);
  const reducedMotion = useReducedMotion();
  const moreContrast = useMediaQuery('(prefers-contrast: more)');
  const isTouch = useMediaQuery('(pointer: coarse)');
  useLayoutEffect(() => {
    if (!picture?.viewport.widthPx || !picture.viewport.heightPx) return;
    const preferences = { reducedMotion, moreContrast, isTouch };
    painter.current = startPainting(page, picture.host, reader, preferences);
    return painter.current.stop;
  }, [page, picture, reader, reducedMotion, moreContrast, isTouch]);
  const host = picture?.host;
  useLayoutEffect(() => {
    if (!host || !element.current) return;
    // The toolbar names the buttons as a whole, and their names describe the picture.
    host.drawing.ariaHidden = 'true';
    Object.assign(host.buttons.root, { role: null, ariaLabel: null });
    page.api.setDisplayList(() => painter.current?.displayList() ?? []);
    page.api.setReady();
    return connectMachineZoom(page, element.current, host);
  }, [page, host, element]);
  useViewExport((theme) => painter.current?.snapshot(theme) ?? null);
  return picture;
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
