import { type RefObject, useEffectEvent, useLayoutEffect, useState } from 'react';
import { PictureHost } from '../../graphics/host/picture-host.ts';
import { tweenScene } from '../../graphics/host/scene-tween.ts';
import { addTileGrid } from '../../graphics/host/tile-grid.ts';
import type { HitTarget, Viewport } from '../../graphics/scene/drawing/picture.ts';
import { usePage } from '../kit/hooks/page.ts';

/**
 * Appends a canvas with accessible buttons to `container`. The result changes with the size, the
 * theme or the fonts, after which the caller must draw again. It is null during the first render.
 */
export function usePictureHost<Target extends HitTarget>(
  container: RefObject<HTMLElement | null>,
  onActivate?: (target: Target) => void,
): { readonly host: PictureHost<Target>; readonly viewport: Viewport } | null {
  const { headerActions, reducedMotion, player } = usePage();
  const { openMenu } = headerActions;
  const [picture, setPicture] = useState<ReturnType<typeof usePictureHost<Target>>>(null);
  const activate = useEffectEvent((target: Target) => onActivate?.(target));
  useLayoutEffect(() => {
    if (!container.current) return;
    const onInvalidate = (): void => setPicture({ host, viewport: host.viewport });
    const host = new PictureHost<Target>(container.current, {
      onInvalidate,
      activate,
      openMenu,
      reducedMotion,
      tween: () => tweenScene,
      isMoving: () => player.state() !== 'paused',
    });
    addTileGrid(host.buttons);
    onInvalidate();
    return () => host.destroy();
  }, [container, openMenu, reducedMotion, player]);
  return picture;
}
