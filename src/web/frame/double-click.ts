/**
 * Makes a double click do what one click does, on the whole page. Its second click would otherwise undo
 * the first, or press whatever the first has brought under the pointer.
 *
 * A control such as Next step opts out with `data-counts-presses`. If its action can change, the
 * attribute's value must change too, because the user has not yet seen the new label.
 */

const BUTTON = 'a, button, summary, [role^=menuitem], [role=option], [role=tab]';
const TARGET = `${BUTTON}, input, select, textarea, [role=dialog], [role=menu]`;

const DOUBLE_CLICK_MS = 500;
const DOUBLE_TAP_MS = 300;
const MAX_DISTANCE_PX = 30;

interface Press {
  /** Null on the page's plain text, and on a picture's background. */
  readonly element: Element | null;
  readonly action: string | null;
}

function readPress({ target }: Event): Press {
  const element = target instanceof Element ? target.closest(TARGET) : null;
  return { element, action: element?.getAttribute('data-counts-presses') ?? null };
}

const follows = (event: MouseEvent, earlier: MouseEvent | null, maxDelayMs: number): boolean =>
  earlier !== null &&
  event.timeStamp - earlier.timeStamp < maxDelayMs &&
  Math.hypot(event.x - earlier.x, event.y - earlier.y) < MAX_DISTANCE_PX;

/** The listeners last until `signal` aborts, or else as long as the page. */
export function guardAgainstStrayClicks(signal?: AbortSignal): void {
  const options = { capture: true, ...(signal && { signal }) };
  let latestTap: PointerEvent | null = null;
  let latestClick: MouseEvent | null = null;
  let isDoubleTap = false;
  let previous: Press = { element: null, action: null };
  let current = previous;

  function onPointerDown(event: PointerEvent): void {
    // iOS gives every tap a `detail` of 1, so the page must count taps itself.
    const isTap = event.pointerType === 'touch';
    isDoubleTap = isTap && follows(event, latestTap, DOUBLE_TAP_MS);
    latestTap = isTap ? event : null;
    // A slider moves on `pointerdown`, which does not count clicks.
    const isUncovered =
      current.element?.isConnected === false && event.target instanceof HTMLInputElement;
    if (isUncovered && follows(event, latestClick, DOUBLE_CLICK_MS)) event.stopPropagation();
  }

  function takesRepeated({ type }: MouseEvent): boolean {
    const { element, action } = current;
    if (element !== previous.element) return false;
    if (action !== null) return action === previous.action;
    // Elsewhere than on a button, a double click still selects a word, zooms or closes a column.
    return type !== 'click' && !element?.matches(BUTTON);
  }

  function onMouseEvent(event: MouseEvent): void {
    if (event.type === 'mousedown') [previous, current] = [current, readPress(event)];
    // A click from the keyboard has a `detail` of 0.
    const isRepeated = event.detail > 1 || (event.detail === 1 && isDoubleTap);
    if (isRepeated && !takesRepeated(event)) {
      event.preventDefault();
      event.stopImmediatePropagation();
    } else if (event.type === 'click') latestClick = event;
  }

  addEventListener('pointerdown', onPointerDown, options);
  for (const type of ['mousedown', 'click', 'dblclick'] as const)
    addEventListener(type, onMouseEvent, options);
}
