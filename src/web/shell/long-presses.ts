const HOLD_MS = 500;
const MOVE_TOLERANCE_PX = 8;

/**
 * Dispatches a `contextmenu` event when a touch is held in place for half a second, because not
 * every browser does so natively.
 */
export function listenForLongPresses(): void {
  let timer = 0;
  let start = { x: 0, y: 0 };
  /** True if the current press has opened a menu and must not count as a click. */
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
  // By default, lifting the finger focuses the touched element, which would close the menu.
  addEventListener('touchend', (event) => isLongPress && event.preventDefault(), {
    // d3-zoom stops the event before it bubbles.
    capture: true,
    passive: false,
  });
  addEventListener('click', (event) => isLongPress && event.stopPropagation(), true);
}
