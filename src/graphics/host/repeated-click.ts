const DOUBLE_TAP = { maxDelayMs: 300, maxDistancePx: 30 };

let latestTap: PointerEvent | null = null;
let isDoubleTap = false;

function onPointerDown(event: PointerEvent): void {
  const previous = latestTap;
  latestTap = event.pointerType === 'touch' ? event : null;
  isDoubleTap =
    previous !== null &&
    latestTap !== null &&
    event.timeStamp - previous.timeStamp < DOUBLE_TAP.maxDelayMs &&
    Math.hypot(event.x - previous.x, event.y - previous.y) < DOUBLE_TAP.maxDistancePx;
}

/** iOS gives every tap a `detail` of 1, so the page must count taps itself. Further calls do nothing. */
export const watchDoubleTaps = (): void => addEventListener('pointerdown', onPointerDown, true);

/** True for the rest of a double click or a double tap. A click from the keyboard has a `detail` of 0. */
export const isRepeatedClick = ({ detail }: Pick<MouseEvent, 'detail'>): boolean =>
  detail > 1 || (detail === 1 && isDoubleTap);
