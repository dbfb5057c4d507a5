import { type RefObject, useLayoutEffect, useState } from 'react';
import { PictureHost, type PictureHostHandlers } from '../../graphics/host/picture-host.ts';
import type { HitTarget, Viewport } from '../../graphics/scene/drawing/picture.ts';
import { useSandbox } from '../kit/hooks/sandbox.ts';
import { useLatest } from '../kit/hooks/use-listeners.ts';

export interface HostedPicture<Target extends HitTarget> {
  readonly host: PictureHost<Target>;
  readonly viewport: Viewport;
}

type Handlers<Target extends HitTarget> = Required<
  Pick<PictureHostHandlers<Target>, 'activate' | 'openMenu' | 'tween'>
> & {
  /** Draws again at once, for a picture that does not wait for the next render. */
  onInvalidate?(): void;
  isDragged?(): boolean;
};

/**
 * Appends a canvas with accessible buttons to `container`. The result changes with the size, the
 * theme or the fonts, after which the caller must draw again. It is null during the first render.
 */
export function useHost<Target extends HitTarget>(
  container: RefObject<HTMLElement | null>,
  handlers: Handlers<Target>,
): HostedPicture<Target> | null {
  const { player, reducedMotion } = useSandbox().playing;
  const [picture, setPicture] = useState<HostedPicture<Target> | null>(null);
  const latest = useLatest(handlers);
  useLayoutEffect(() => {
    if (!container.current) return;
    const publish = (): void => setPicture({ host, viewport: host.viewport });
    const host = new PictureHost<Target>(container.current, {
      onInvalidate: () => (latest.current.onInvalidate ?? publish)(),
      activate: (target) => latest.current.activate(target),
      openMenu: (subject) => latest.current.openMenu(subject),
      tween: () => latest.current.tween(),
      reducedMotion,
      isMoving: () => player.state() !== 'paused' || !!latest.current.isDragged?.(),
    });
    publish();
    return () => host.destroy();
  }, [container, latest, reducedMotion, player]);
  return picture;
}
