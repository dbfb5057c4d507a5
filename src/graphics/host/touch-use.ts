/** Recognizes the use of a finger, and what it is doing. */

/** A finger that has moved less than this may still be about to scroll the page. */
const TOUCH_SLOP_PX = 8;

export function isSideways(from: PointerEvent, to: PointerEvent): boolean {
  const dx = Math.abs(to.clientX - from.clientX);
  return dx > Math.max(TOUCH_SLOP_PX, Math.abs(to.clientY - from.clientY));
}

/** True on a phone or a tablet, and on a laptop with a touch screen. `picture.module.css` asks the same. */
export const hasTouchScreen = (): boolean =>
  matchMedia('(hover: none), (any-pointer: coarse)').matches;

export const isExtraFinger = ({ pointerType, isPrimary }: PointerEvent): boolean =>
  pointerType === 'touch' && !isPrimary;

/**
 * Keeps `data-touch` on `buttons` while the reader uses a finger. A media query cannot tell, because
 * a laptop may have a touch screen, and a tablet a mouse or a keyboard.
 */
export function markTouchUse(
  container: HTMLElement,
  buttons: HTMLElement,
  signal: AbortSignal,
): void {
  const mark = (isTouch: boolean): void => void buttons.toggleAttribute('data-touch', isTouch);
  const options = { signal, capture: true };
  mark(matchMedia('(hover: none)').matches);
  for (const type of ['pointerdown', 'pointermove'] as const)
    container.addEventListener(type, ({ pointerType }) => mark(pointerType === 'touch'), options);
  container.addEventListener('keydown', () => mark(false), options);
}
