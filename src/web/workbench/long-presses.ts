const HOLD_MS = 500;
const SLIP_PX = 8;

/**
 * A finger that rests in one place for half a second asks for the menu, as the other button of a mouse does: not every
 * browser says so by itself.
 */
export function listenForLongPresses(): void {
  let timer = 0;
  let start = { x: 0, y: 0 };
  /** The press under way has opened a menu, and is no click any more. */
  let isLong = false;
  const cancel = (): void => clearTimeout(timer);
  addEventListener('pointerdown', ({ pointerType, target, clientX, clientY }) => {
    cancel();
    isLong = false;
    start = { x: clientX, y: clientY };
    if (pointerType === 'mouse') return;
    timer = window.setTimeout(() => {
      const eventInit = { clientX, clientY, bubbles: true, cancelable: true };
      isLong = target?.dispatchEvent(new MouseEvent('contextmenu', eventInit)) === false;
    }, HOLD_MS);
  });
  addEventListener('pointermove', ({ clientX, clientY }) => {
    if (Math.hypot(clientX - start.x, clientY - start.y) > SLIP_PX) cancel();
  });
  for (const end of ['pointerup', 'pointercancel', 'contextmenu']) addEventListener(end, cancel);
  addEventListener('pointerup', () =>
    setTimeout(() => {
      isLong = false;
    }),
  );
  // Lifting the finger would move focus to what it lay on, and so close the menu again.
  addEventListener('touchend', (event) => isLong && event.preventDefault(), { passive: false });
  addEventListener('click', (event) => isLong && event.stopPropagation(), true);
}
