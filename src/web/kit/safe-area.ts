import type { Rect } from '../../graphics/scene/drawing/display-list.ts';

const MARGIN_PX = 8;

/** Returns the distance that a menu or a card keeps from each edge of the window, beyond any notch. */
export function popoverMargins() {
  const style = getComputedStyle(document.documentElement);
  const at = (side: string): number =>
    MARGIN_PX + (Number.parseFloat(style.getPropertyValue(`--safe-${side}`)) || 0);
  return { top: MARGIN_PX, left: at('left'), right: at('right'), bottom: at('bottom') };
}

/** Returns the part of the window within those margins. */
export function popoverBounds(): Rect {
  const { top, left, right, bottom } = popoverMargins();
  return { x: left, y: top, w: innerWidth - left - right, h: innerHeight - top - bottom };
}
