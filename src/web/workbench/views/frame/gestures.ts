import { type RefObject, useEffect, useEffectEvent, useRef } from 'react';
import { flushSync } from 'react-dom';
import { wheelScrollsPage } from '../../../../graphics/host/page-scroll.ts';
import { listenForZoomSteps, type ZoomStep } from '../../../../graphics/render/zoom-gestures.ts';
import { stopAll } from '../../../kit/stop-all.ts';

const WHEEL_LINE_HEIGHT_PX = 16;

const wheelDistancePx = ({ deltaX, deltaY, deltaMode }: WheelEvent): number =>
  (deltaX + deltaY) * (deltaMode === WheelEvent.DOM_DELTA_LINE ? WHEEL_LINE_HEIGHT_PX : 1);

/** Reports the gestures on a picture that scrolls sideways. The wheel alone pans in either axis. */
export function useHorizontalPanZoom(
  frame: RefObject<HTMLElement | null>,
  onStep: ((step: ZoomStep) => void) | undefined,
): void {
  // Each step is relative to the picture on screen, so it must be drawn before the next one.
  const apply = useEffectEvent((step: ZoomStep): void => flushSync(() => onStep?.(step)));
  const isEnabled = onStep !== undefined;
  useEffect(() => {
    const element = frame.current;
    if (!element || !isEnabled) return;
    const stopListening = listenForZoomSteps(element, (step) => apply(step));
    const onWheel = (event: WheelEvent): void => {
      if (event.defaultPrevented || wheelScrollsPage(event)) return;
      event.preventDefault();
      apply({ factor: 1, from: { x: wheelDistancePx(event), y: 0 }, to: { x: 0, y: 0 } });
    };
    // React's wheel listener is passive, so it cannot prevent the page from scrolling.
    element.addEventListener('wheel', onWheel, { passive: false });
    return stopAll([stopListening, () => element.removeEventListener('wheel', onWheel)]);
  }, [frame, isEnabled]);
}

/**
 * Calls `onOutside` on a pointer press outside the frame, and on unmount. Use it to clear the hover
 * state after a touch, which otherwise never ends.
 */
export function usePointerDownOutside(
  frame: RefObject<HTMLElement | null>,
  onOutside: (() => void) | null,
): void {
  const latest = useRef(onOutside);
  latest.current = onOutside;
  useEffect(() => {
    const onPointerDown = ({ target }: Event): void => {
      if (!frame.current?.contains(target as Node)) latest.current?.();
    };
    document.addEventListener('pointerdown', onPointerDown);
    return () => {
      document.removeEventListener('pointerdown', onPointerDown);
      latest.current?.();
    };
  }, [frame]);
}
