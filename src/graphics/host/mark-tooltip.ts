import type { Point, Rect } from '../scene/drawing/display-list.ts';
import type { Explanation } from '../scene/drawing/picture.ts';
import { createElement, setText } from './dom.ts';
import { pointIn } from './message-clicks.ts';
import styles from './picture.module.css';

function createOutline({ x, y, w, h }: Rect): HTMLElement {
  const outline = createElement('span', undefined);
  outline.style.cssText = `left:${x}px;top:${y}px;width:${w}px;height:${h}px`;
  return outline;
}

/**
 * Explains the mark under the pointer, or the tile or instance that a key has reached. The tooltip takes no clicks,
 * so the button underneath still works. Returns a function to call when the marks have changed.
 */
export function showMarkTooltips(
  container: HTMLElement,
  drawing: HTMLElement,
  explainAt: (at: Point) => Explanation | null | undefined,
  signal: AbortSignal,
): () => void {
  const tooltip = Object.assign(createElement('p', styles['explanation']), { role: 'tooltip' });
  const outlines = createElement('div', styles['related']);
  let pointer: Point | null = null;
  function update(): void {
    const found = pointer && explainAt(pointer);
    if (!found) {
      tooltip.remove();
      outlines.remove();
      return;
    }
    const { x, y, w, h } = found.box;
    const isAbove = y > drawing.clientHeight / 2;
    setText(tooltip, found.text);
    tooltip.style.cssText = `--x:${x + w / 2}px;top:${isAbove ? y - 6 : y + h + 6}px;translate:-50% ${isAbove ? -100 : 0}%`;
    outlines.replaceChildren(...(found.related ?? []).map(createOutline));
    if (!tooltip.isConnected) container.append(outlines, tooltip);
  }
  function hide(): void {
    pointer = null;
    update();
  }
  function follow(event: PointerEvent): void {
    pointer = event.pointerType === 'touch' ? null : pointIn(drawing, event);
    update();
  }
  function followFocus({ key, target }: KeyboardEvent): void {
    if (key === 'Escape' || !(target instanceof HTMLElement)) return;
    const { offsetLeft: x, offsetTop: y, offsetWidth: w } = target;
    if (target.matches('[data-tile]')) pointer = { x: x + w / 2, y: y + 10 };
    // The middle of a card may be its page, which has its own explanation.
    else if (target.matches('[data-kind=instance]')) pointer = { x: x + 2, y: y + 2 };
    else return;
    update();
  }
  container.addEventListener('keyup', followFocus, { signal });
  container.addEventListener('pointermove', follow, { signal });
  container.addEventListener('pointerleave', hide, { signal });
  for (const type of ['keydown', 'pointerdown']) document.addEventListener(type, hide, { signal });
  signal.addEventListener('abort', hide);
  return update;
}
