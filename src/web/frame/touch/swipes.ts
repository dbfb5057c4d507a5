/** A finger that has moved less than this may still be about to scroll the page. */
const TOUCH_SLOP_PX = 8;

export function isSideways(from: PointerEvent, to: PointerEvent): boolean {
  const dx = Math.abs(to.clientX - from.clientX);
  return dx > Math.max(TOUCH_SLOP_PX, Math.abs(to.clientY - from.clientY));
}

/**
 * Chrome moves a range input as soon as a finger touches it, even if the finger goes on to scroll the
 * page. This holds back the change of every range input until the touch is a tap or moves sideways.
 */
export function guardSlidersFromSwipes(): void {
  let touch: {
    start: PointerEvent;
    slider: HTMLInputElement;
    value: number;
    heldValue?: number;
  } | null = null;
  const on = <K extends keyof WindowEventMap>(
    type: K,
    listener: (event: WindowEventMap[K]) => void,
  ) => addEventListener(type, listener, { capture: true });
  on('pointerdown', (start) => {
    const { target: slider, pointerType } = start;
    const isSlider = slider instanceof HTMLInputElement && slider.type === 'range';
    touch =
      isSlider && pointerType === 'touch' ? { start, slider, value: slider.valueAsNumber } : null;
  });
  on('input', (event) => {
    if (touch?.slider !== event.target) return;
    event.stopPropagation();
    touch.heldValue = touch.slider.valueAsNumber;
    touch.slider.valueAsNumber = touch.value;
  });
  on('pointermove', (event) => {
    if (touch && isSideways(touch.start, event)) touch = null;
  });
  on('pointercancel', () => {
    touch = null;
  });
  on('pointerup', () => {
    const tap = touch;
    touch = null;
    if (tap?.heldValue === undefined) return;
    // React would not report a change that was made through `value`.
    tap.slider.valueAsNumber = tap.heldValue;
    tap.slider.dispatchEvent(new Event('input', { bubbles: true }));
  });
}
