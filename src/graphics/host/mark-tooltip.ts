import type { Point } from '../scene/drawing/display-list.ts';
import type { Explanation } from '../scene/drawing/picture.ts';
import { createElement, getText, setText } from './dom.ts';
import { pointIn } from './message-clicks.ts';
import styles from './picture.module.css';

/**
 * Explains the mark under the pointer. The tooltip takes no clicks, so the button underneath still
 * works. Returns a function to call when the marks have changed.
 */
export function showMarkTooltips(
  container: HTMLElement,
  drawing: HTMLElement,
  explainAt: (at: Point) => Explanation | null | undefined,
  signal: AbortSignal,
): () => void {
  const tooltip = Object.assign(createElement('p', styles['explanation']), { role: 'tooltip' });
  let pointer: Point | null = null;
  function update(): void {
    const found = pointer && explainAt(pointer);
    if (!found) {
      tooltip.remove();
      return;
    }
    const { x, y, w, h } = found.box;
    const isAbove = y > drawing.clientHeight / 2;
    if (getText(tooltip) !== found.text) setText(tooltip, found.text);
    tooltip.style.cssText = `--x:${x + w / 2}px;top:${isAbove ? y - 6 : y + h + 6}px;translate:-50% ${isAbove ? -100 : 0}%`;
    if (!tooltip.isConnected) container.append(tooltip);
  }
  function hide(): void {
    pointer = null;
    update();
  }
  function follow(event: PointerEvent): void {
    pointer = event.pointerType === 'touch' ? null : pointIn(drawing, event);
    update();
  }
  container.addEventListener('pointermove', follow, { signal });
  container.addEventListener('pointerleave', hide, { signal });
  for (const type of ['keydown', 'pointerdown']) document.addEventListener(type, hide, { signal });
  signal.addEventListener('abort', hide);
  return update;
}
