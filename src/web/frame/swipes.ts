import { isExtraFinger, isSideways } from '../../graphics/host/touch-use.ts';

/**
 * Chrome moves a range input as soon as a finger touches it, even if the finger goes on to scroll the
 * page or to pinch. This holds back the change of every range input until the touch is a tap or
 * moves sideways.
 */
export function guardSlidersFromSwipes(): void {
  let touch: {
    start: PointerEvent;
    slider: HTMLInputElement;
    value: number;
    heldValue?: number;
    gesture?: 'drag' | 'pinch';
  } | null = null;
  const on = <K extends keyof WindowEventMap>(
    type: K,
    listener: (event: WindowEventMap[K]) => void,
  ) => addEventListener(type, listener, { capture: true });
  on('pointerdown', (start) => {
    const { target: slider, pointerType } = start;
    const isSlider = slider instanceof HTMLInputElement && slider.type === 'range';
    if (!touch || !isExtraFinger(start))
      touch =
        isSlider && pointerType === 'touch' ? { start, slider, value: slider.valueAsNumber } : null;
    if (touch && isExtraFinger(start)) touch.gesture ??= 'pinch';
  });
  on('input', (event) => {
    if (touch?.slider !== event.target || touch.gesture === 'drag') return;
    event.stopPropagation();
    touch.heldValue = touch.slider.valueAsNumber;
    touch.slider.valueAsNumber = touch.value;
  });
  on('pointermove', (event) => {
    if (touch && isSideways(touch.start, event)) touch.gesture ??= 'drag';
  });
  // Pointer events stop when the browser takes the gesture, but the input still follows the touch.
  for (const type of ['touchend', 'touchcancel'] as const)
    on(type, ({ touches }) => {
      if (touches.length === 0) touch = null;
    });
  on('pointerup', () => {
    if (touch?.gesture) return;
    const tap = touch;
    touch = null;
    if (tap?.heldValue === undefined) return;
    // React would not report a change that was made through `value`.
    tap.slider.valueAsNumber = tap.heldValue;
    tap.slider.dispatchEvent(new Event('input', { bubbles: true }));
  });
}
