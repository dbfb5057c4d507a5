import { type RefObject, useLayoutEffect } from 'react';
import { tweenScene } from '../../graphics/host/scene-tween.ts';
import { addTileGrid } from '../../graphics/host/tile-grid.ts';
import type { HitTarget } from '../../graphics/scene/drawing/picture.ts';
import { usePage } from '../kit/hooks/page.ts';
import { type HostedPicture, useHost } from '../picture/use-host.ts';

/** Like `useHost`, with the app's menus, transitions and the keys of a grid of tiles. */
export function usePictureHost<Target extends HitTarget>(
  container: RefObject<HTMLElement | null>,
  activate: (target: Target) => void = () => {},
): HostedPicture<Target> | null {
  const { openMenu } = usePage().headerActions;
  const picture = useHost<Target>(container, { activate, openMenu, tween: () => tweenScene });
  const host = picture?.host;
  useLayoutEffect(() => host && addTileGrid(host.buttons), [host]);
  return picture;
}
