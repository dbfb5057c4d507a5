const HOLD_MS = 500;
const MOVE_TOLERANCE_PX = 8;

/**
 * A finger that rests in one place for half a second asks for the menu, as the other button of a mouse does: not every
 * browser says so by itself.
 */
export function listenForLongPresses(): void {
  let timer = 0;
  let start = { x: 0, y: 0 };
  /** The press under way has opened a menu, and is no click any more. */
  let isLongPress = false;
  const cancel = (): void => clearTimeout(timer);
  addEventListener('pointerdown', ({ pointerType, target, clientX, clientY }) => {
    cancel();
    isLongPress = false;
    start = { x: clientX, y: clientY };
    if (pointerType === 'mouse') return;
    timer = window.setTimeout(() => {
      const eventInit = { clientX, clientY, bubbles: true, cancelable: true };
      isLongPress = target?.dispatchEvent(new MouseEvent('contextmenu', eventInit)) === false;
    }, HOLD_MS);
  });
  addEventListener('pointermove', ({ clientX, clientY }) => {
    if (Math.hypot(clientX - start.x, clientY - start.y) > MOVE_TOLERANCE_PX) cancel();
  });
  for (const end of ['pointerup', 'pointercancel', 'contextmenu']) addEventListener(end, cancel);
  addEventListener('pointerup', () =>
    setTimeout(() => {
      isLongPress = false;
    }),
  );
  // Lifting the finger would move focus to what it lay on, and so close the menu again.
  addEventListener('touchend', (event) => isLongPress && event.preventDefault(), {
    passive: false,
  });
  addEventListener('click', (event) => isLongPress && event.stopPropagation(), true);
}
