import type { Point } from '../scene/drawing/display-list.ts';
import type { HitTarget } from '../scene/drawing/picture.ts';
import type { HitTargetButtons } from './hit-target-buttons.ts';
import { type MessageAim, nearMissText } from './message-aim.ts';

/** Returns a pointer's position in an element, which a style sheet may have scaled. */
export function pointIn(element: HTMLElement, { clientX, clientY }: MouseEvent | Touch): Point {
  const { left, top, width } = element.getBoundingClientRect();
  const scale = width / element.clientWidth || 1;
  return { x: (clientX - left) / scale, y: (clientY - top) / scale };
}

/** Gives a message in flight the clicks near it, ahead of the button or the canvas underneath. */
export function listenForMessageClicks<S extends HitTarget>(
  container: HTMLElement,
  drawing: HTMLElement,
  buttons: HitTargetButtons<S>,
  aim: MessageAim<S>,
  signal: AbortSignal,
): void {
  /** Controls over the picture keep their clicks, and a magnifier all but those on a message itself. */
  const mayHitMessage = (event: MouseEvent): boolean => {
    const button = buttons.targetOf(event.target);
    if (!button) return drawing.contains(event.target as Node);
    return button.action !== undefined || aim.isOnMessage(pointIn(drawing, event));
  };
  const onMove = (event: PointerEvent): void => {
    const message = mayHitMessage(event) ? aim.messageAt(pointIn(drawing, event)) : undefined;
    drawing.style.cursor = message ? 'pointer' : '';
    buttons.pointAt(message);
  };
  const onClick = (event: MouseEvent): void => {
    // A click from the keyboard has no position.
    if (event.detail === 0 || !mayHitMessage(event)) return;
    const pressed = buttons.targetOf(event.target);
    const result = aim.click(pointIn(drawing, event), pressed?.entity ? pressed : undefined);
    if (!result) return;
    event.stopPropagation();
    if (result === 'near miss') buttons.showTooltip(nearMissText(pressed?.name ?? ''), pressed);
    else buttons.activate(result, event);
  };
  const options = { signal, capture: true };
  container.addEventListener('pointermove', onMove, options);
  container.addEventListener('pointerdown', (event) => aim.press(pointIn(drawing, event)), options);
  container.addEventListener('click', onClick, options);
}
