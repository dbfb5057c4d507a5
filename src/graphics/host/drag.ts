import { isExtraFinger, isSideways } from './touch-use.ts';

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
  /** Follows each `start` once, however the drag has ended. */
  end?(): void;
  /** Assistive technology has changed the range input's value. */
  input?(): void;
  /** Stops listening for new drags. */
  readonly signal?: AbortSignal;
}

/** Follows one pointer from `down` until it is released. The drag itself may end before that. */
function followPointer(
  element: HTMLElement,
  down: PointerEvent,
  listener: DragListener,
  onRelease: () => void,
): void {
  const [pressed, dragging] = [new AbortController(), new AbortController()];
  let previous = down;
  let isUndecided = down.pointerType === 'touch';
  // The window still receives these events if the element is removed.
  const whileDragging = { capture: true, signal: dragging.signal };
  const move = (event: PointerEvent): void => {
    if (event.pointerId !== down.pointerId) return;
    // A picture must not look for something under the pointer to explain.
    event.stopPropagation();
    if (isUndecided ? !isSideways(previous, event) : event.clientX === previous.clientX) return;
    isUndecided = false;
    listener.move(event, previous);
    previous = event;
  };
  const release = (event: PointerEvent): void => {
    if (event.pointerId !== down.pointerId) return;
    if (event.type === 'pointerup' && isUndecided && !dragging.signal.aborted)
      listener.press?.(event);
    pressed.abort();
    dragging.abort();
    onRelease();
  };
  dragging.signal.onabort = () => listener.end?.();
  element.addEventListener('pointermove', move, whileDragging);
  // A second finger that lands before the first has moved begins a pinch.
  addEventListener('pointerdown', () => isUndecided && dragging.abort(), whileDragging);
  addEventListener('keydown', ({ key }) => key === 'Escape' && dragging.abort(), whileDragging);
  for (const type of ['pointerup', 'pointercancel', 'lostpointercapture'] as const)
    addEventListener(type, release, { capture: true, signal: pressed.signal });

  element.setPointerCapture(down.pointerId);
  listener.start?.(down);
  // A tap must not be repeated as a mouse click.
  if (isUndecided) down.preventDefault();
  else listener.press?.(down);
}

/**
 * Follows horizontal drags that start on `element` or its `grips`, one pointer at a time. Vertical
 * swipes and pinches are left to the page, given `touch-action: pan-y pinch-zoom`. A range input's
 * own changes are ignored while the pointer is down, because its steps are coarse, and on iOS it
 * moves only from its thumb.
 */
export function bindDrag(
  element: HTMLElement,
  listener: DragListener,
  ...grips: HTMLElement[]
): void {
  let isPressed = false;
  // Firefox moves a range input to the pointer once more, just after `pointerup`.
  let releasedValue: { value: string } | null = null;
  element.oninput = () => {
    if (releasedValue) Object.assign(element, releasedValue);
    else if (!isPressed) listener.input?.();
  };
  const onRelease = (): void => {
    isPressed = false;
    if (!(element instanceof HTMLInputElement)) return;
    releasedValue = { value: element.value };
    setTimeout(() => {
      releasedValue = null;
    });
  };
  for (const each of [element, ...grips])
    each.addEventListener(
      'pointerdown',
      (event) => {
        if (isPressed || event.button !== 0 || isExtraFinger(event)) return;
        isPressed = true;
        followPointer(element, event, listener, onRelease);
      },
      listener.signal && { signal: listener.signal },
    );
}
