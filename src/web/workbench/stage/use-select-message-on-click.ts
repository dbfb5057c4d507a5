import { type RefObject, useEffect } from 'react';
import type { Camera } from '../../../graphics/render/camera.ts';
import { usePage } from '../../kit/hooks/page.ts';
import type { ClusterPicture } from '../painting/cluster-picture.ts';

/**
 * Makes a click on an in-flight message select the entity it carries, taking priority over the
 * button underneath. Disabled in kill mode, where clicks kill components.
 */
export function useSelectMessageOnClick(
  container: RefObject<HTMLElement | null>,
  picture: ClusterPicture | null,
  camera: RefObject<Camera | null>,
): void {
  const { store } = usePage();
  useEffect(() => {
    const element = container.current;
    if (!element || !picture) return;
    const onClick = (event: MouseEvent): void => {
      if (store.getState().killMode) return;
      const { left, top } = element.getBoundingClientRect();
      const { k = 1, x = 0, y = 0 } = camera.current?.transform ?? {};
      const target = picture.hitTest((event.clientX - left - x) / k, (event.clientY - top - y) / k);
      if (!target?.entity) return;
      event.preventDefault();
      event.stopPropagation();
      store.getState().select(target.entity);
    };
    element.addEventListener('click', onClick, true);
    return () => element.removeEventListener('click', onClick, true);
  }, [container, picture, camera, store]);
}
