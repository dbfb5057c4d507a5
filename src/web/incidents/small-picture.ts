import { createElement } from '../../graphics/host/dom.ts';
import { PictureHost } from '../../graphics/host/picture-host.ts';
import { Pen } from '../../graphics/scene/drawing/pen.ts';
import type { HitTarget, PictureSize } from '../../graphics/scene/drawing/picture.ts';
import { sceneColors } from '../../graphics/scene/theme/scene-colors.ts';

/**
 * A still picture that follows the size of its element and the theme. `className` must give the
 * element a size and a position. Without a description, it is hidden from screen readers.
 */
export class SmallPicture {
  readonly root: HTMLElement;
  readonly #host: PictureHost<HitTarget>;

  constructor(
    className: string | undefined,
    draw: (pen: Pen, size: PictureSize) => void,
    description = '',
  ) {
    this.root = createElement('div', className);
    if (description === '') this.root.ariaHidden = 'true';
    const paint = (): void =>
      this.#host.show((viewport) => {
        const pen = new Pen(sceneColors(viewport.theme), viewport.measure);
        draw(pen, viewport);
        const size = { width: viewport.widthPx, height: viewport.heightPx };
        const layers = { ground: pen.items, actors: [], front: [] };
        const scene = { ...size, background: pen.colors.stage, ...layers };
        return { scene, hitTargets: [], description };
      });
    const ignore = (): void => {};
    this.#host = new PictureHost(this.root, {
      onInvalidate: paint,
      activate: ignore,
      openMenu: ignore,
    });
  }

  destroy(): void {
    this.#host.destroy();
  }
}
