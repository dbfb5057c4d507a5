import { type RefObject, useEffect, useEffectEvent } from 'react';
import { findSegment } from '../../../app/selectors/segments.ts';
import type { EntityRef } from '../../../app/store/app-store.ts';
import type { Point } from '../../../graphics/scene/drawing/display-list.ts';
import { contains } from '../../../graphics/scene/drawing/geometry.ts';
import { currentWriter } from '../../../status/components/nodes.ts';
import { usePage } from '../../kit/hooks/page.ts';
import { focusedEntity } from '../../kit/regions.ts';
import { listenForZoom } from '../../questions/zoom-input.ts';
import { useRegisterZoomTarget } from '../hooks/use-zoom-target.ts';
import type { Grid } from './grid-targets.ts';

/** Makes the zoom commands and gestures open and close storage nodes and instances. */
export function useMachineZoom(element: RefObject<HTMLElement | null>, grid: Grid | null): void {
  const { store, player } = usePage();
  const machineOf = (entity: EntityRef | null | undefined): string | undefined =>
    entity?.kind === 'node' || entity?.kind === 'instance'
      ? entity.id
      : entity?.kind === 'segment'
        ? findSegment(player.view(), entity.id)?.host
        : undefined;
  const open = (id: string | undefined): void => {
    const { opened, setOpened } = store.getState();
    if (id !== undefined && id !== opened?.id) setOpened({ id });
  };
  const close = (): void => {
    const { opened, setOpened } = store.getState();
    if (opened) setOpened(null);
  };
  // Zooming out first closes the opened page, and then its machine.
  const zoomOut = (): void => {
    const { opened, setOpened } = store.getState();
    if (opened?.page === undefined) close();
    else setOpened({ id: opened.id });
  };
  useRegisterZoomTarget({
    zoomIn: () => {
      const { selection, opened } = store.getState();
      const fallback = opened?.id ?? currentWriter(player.view())?.id;
      open(machineOf(focusedEntity()) ?? machineOf(selection) ?? fallback);
    },
    zoomOut,
    fit: close,
    zoomTo: (entity) => {
      const id = machineOf(entity);
      if (id !== undefined && id === store.getState().opened?.id) close();
      else open(id);
      return id !== undefined;
    },
  });

  const openAt = (at: Point): void => {
    const targets = grid?.rows.flat() ?? [];
    const under = targets.filter((target) => contains(target, at));
    const page = under.findLast((target) => 'name' in target && target.opens?.page !== undefined);
    if (page && 'name' in page && page.opens) store.getState().setOpened(page.opens);
    else open(under.map(({ entity }) => machineOf(entity)).find((id) => id !== undefined));
  };
  const onGesture = useEffectEvent((direction: 1 | -1, at: Point | null): void => {
    if (direction < 0) zoomOut();
    else if (at) openAt(at);
  });
  useEffect(() => {
    if (!element.current) return;
    return listenForZoom(element.current, (direction, at) => onGesture(direction, at));
  }, [element]);
}
