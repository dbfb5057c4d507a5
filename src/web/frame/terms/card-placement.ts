import type { Rect } from '../../../graphics/scene/drawing/display-list.ts';

type Box = Pick<DOMRect, 'left' | 'right' | 'top' | 'bottom'>;
type Size = Pick<DOMRect, 'width' | 'height'>;

const GAP_PX = 6;

/**
 * Places a card in the free space nearest to its term, preferably below it. The card covers neither
 * the term nor any of `controls`. If it fits nowhere, it gets the tallest free space and must scroll.
 */
export function placeCard(
  card: Size,
  term: Box,
  controls: readonly Box[],
  bounds: Rect,
): Pick<DOMRect, 'left' | 'top' | 'height'> {
  const centered = (term.left + term.right - card.width) / 2;
  const left = Math.max(bounds.x, Math.min(centered, bounds.x + bounds.w - card.width));
  const inColumn = controls.filter((box) => box.right > left && box.left < left + card.width);
  const obstacles = [term, ...inColumn].sort((a, b) => a.top - b.top);
  const fitBetween = (from: number, to: number) => {
    const end = Math.min(to, bounds.y + bounds.h);
    const height = Math.min(card.height, end - from);
    const isBelow = from >= term.bottom;
    const distance = Math.round(isBelow ? from - term.bottom : term.top - end);
    return { top: isBelow ? from : end - height, height, distance };
  };
  const candidates = [];
  let from = bounds.y;
  for (const { top, bottom } of obstacles) {
    candidates.unshift(fitBetween(from, top - GAP_PX));
    from = Math.max(from, bottom + GAP_PX);
  }
  const lowest = fitBetween(from, bounds.y + bounds.h);
  const [{ top, height } = lowest] = [lowest, ...candidates].sort(
    (a, b) => b.height - a.height || a.distance - b.distance,
  );
  return { left, top, height };
}
