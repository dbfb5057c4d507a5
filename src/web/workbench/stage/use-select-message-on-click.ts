import { type RefObject, useEffect } from 'react';
import { usePage } from '../../kit/hooks/page.ts';
import type { ClusterPainter } from '../painting/cluster-painter.ts';

/**
 * Makes a click on an in-flight message select the entity it carries, taking priority over the
 * button underneath. Disabled in kill mode, where clicks kill components.
 */
export function useSelectMessageOnClick(
  container: RefObject<HTMLElement | null>,
  painter: ClusterPainter | null,
): void {
  const { store } = usePage();
  useEffect(() => {
    const element = container.current;
    if (!element || !painter) return;
    const onClick = (event: MouseEvent): void => {
      if (store.getState().killMode) return;
      const { left, top } = element.getBoundingClientRect();
      const entity = painter.messageAt({ x: event.clientX - left, y: event.clientY - top });
      if (!entity) return;
      event.preventDefault();
      event.stopPropagation();
      store.getState().select(entity);
    };
    element.addEventListener('click', onClick, true);
    return () => element.removeEventListener('click', onClick, true);
  }, [container, painter, store]);
}
