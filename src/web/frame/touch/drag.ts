import { isSideways } from './swipes.ts';

export function fractionAt(track: HTMLElement, { clientX }: PointerEvent): number {
  const { left, width } = track.getBoundingClientRect();
  return (clientX - left) / width;
}

interface DragListener {
  /** A pointer is down. It may yet turn out to scroll the page. */
  start?(event: PointerEvent): void;
  /** A mouse button is down, or a finger has tapped. */
  press?(event: PointerEvent): void;
  move(event: PointerEvent, previous: PointerEvent): void;
  end(): void;
  /** Assistive technology has changed the range input's value. */
  input?(): void;
}

/**
 * Follows horizontal drags that start on `element` or its `grips`, and leaves vertical swipes to the
 * page, given `touch-action: pan-y`. A range input's own changes are ignored during a drag, because
 * its steps are coarse, and on iOS it moves only from its thumb.
 */
export function bindDrag(
  element: HTMLElement,
  listener: DragListener,
  ...grips: HTMLElement[]
): void {
  let drag: { previous: PointerEvent; isUndecided: boolean } | null = null;
  // Firefox moves a range input to the pointer once more, just after `pointerup`.
  let releasedValue: { value: string } | null = null;
  element.oninput = () => {
    if (releasedValue) Object.assign(element, releasedValue);
    else if (!drag) listener.input?.();
  };
  for (const each of [element, ...grips])
    each.addEventListener('pointerdown', (event) => {
      if (event.button !== 0) return;
      element.setPointerCapture(event.pointerId);
      drag = { previous: event, isUndecided: event.pointerType === 'touch' };
      listener.start?.(event);
      // A tap must not be repeated as a mouse click.
      if (drag.isUndecided) event.preventDefault();
      else listener.press?.(event);
    });
  element.addEventListener('pointermove', (event) => {
    if (!drag) return;
    // A picture must not look for something under the pointer to explain.
    event.stopPropagation();
    const { previous, isUndecided } = drag;
    if (isUndecided ? !isSideways(previous, event) : event.clientX === previous.clientX) return;
    drag = { previous: event, isUndecided: false };
    listener.move(event, previous);
  });
  for (const type of ['pointerup', 'pointercancel', 'lostpointercapture'] as const)
    element.addEventListener(type, (event) => {
      if (!drag) return;
      if (type === 'pointerup' && drag.isUndecided) listener.press?.(event);
      drag = null;
      listener.end();
      if (!(element instanceof HTMLInputElement)) return;
      releasedValue = { value: element.value };
      setTimeout(() => {
        releasedValue = null;
      });
    });
}
