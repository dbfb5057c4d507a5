import { useLayoutEffect, useRef } from 'react';
import { Pen } from '../../graphics/scene/drawing/pen.ts';
import type { PictureSize } from '../../graphics/scene/drawing/picture.ts';
import { sceneColors } from '../../graphics/scene/theme/scene-colors.ts';
import { usePictureHost } from '../screen/use-picture-host.ts';

export function stillPicture(pen: Pen, width: number, height: number, description: string) {
  const layers = { ground: pen.items, actors: [], front: [] };
  const scene = { width, height, background: pen.colors.stage, ...layers };
  return { scene, hitTargets: [], description };
}

interface SmallPictureProps {
  /** Must give the element a size and a position. */
  readonly className: string | undefined;
  /** Without a description, the picture is hidden from screen readers. */
  readonly description?: string;
  draw(pen: Pen, size: PictureSize): void;
}

/** A still picture that follows the size of its element and the theme. */
export function SmallPicture({ className, description = '', draw }: SmallPictureProps) {
  const root = useRef<HTMLDivElement>(null);
  const picture = usePictureHost(root);
  useLayoutEffect(() => {
    if (!picture?.viewport.widthPx) return;
    picture.host.show((viewport) => {
      const pen = new Pen(sceneColors(viewport.theme), viewport.measure);
      draw(pen, viewport);
      return stillPicture(pen, viewport.widthPx, viewport.heightPx, description);
    });
  }, [picture, description, draw]);
  return <div ref={root} className={className} aria-hidden={!description || undefined} />;
}
