import { type PointerEvent, type RefObject, useEffect, useRef } from 'react';

/** Hears how far a picture is moved towards what lies to its right. */
export type PanHandler = (dxPx: number) => void;

/** A pointer that went further than this has dragged the picture. */
const DRAG_THRESHOLD_PX = 4;
const WHEEL_LINE_HEIGHT_PX = 16;

/** A pressed pointer pulls the picture along. `move` and `end` tell whether it does. */
export function useDragToPan(pan: PanHandler | null) {
  const dragState = useRef<{ x: number; isDragging: boolean } | null>(null);
  return {
    start: ({ button, clientX: x }: PointerEvent): void => {
      if (button === 0) dragState.current = { x, isDragging: false };
    },
    move: ({ clientX: x, currentTarget, pointerId, buttons }: PointerEvent): boolean => {
      const drag = buttons === 0 ? null : dragState.current;
      if (!pan || !drag || (!drag.isDragging && Math.abs(x - drag.x) <= DRAG_THRESHOLD_PX))
        return false;
      // From here on the click belongs to the frame, and presses nothing in the picture.
      if (!drag.isDragging) currentTarget.setPointerCapture(pointerId);
      pan(drag.x - x);
      dragState.current = { x, isDragging: true };
      return true;
    },
    end: (): boolean => {
      const wasDragging = dragState.current?.isDragging ?? false;
      dragState.current = null;
      return wasDragging;
    },
  };
}

interface WheelHandlers {
  readonly pan: PanHandler;
  zoom(direction: 1 | -1): void;
}

/** A wheel turned over the picture, either way. */
export function useWheelPanZoom(
  frame: RefObject<HTMLElement | null>,
  handlers: WheelHandlers | null,
): void {
  const latest = useRef(handlers);
  latest.current = handlers;
  const isEnabled = handlers !== null;
  useEffect(() => {
    const element = frame.current;
    if (!element || !isEnabled) return;
    const onWheel = (event: WheelEvent): void => {
      event.preventDefault();
      const { deltaX, deltaY, deltaMode, ctrlKey, metaKey } = event;
      const unitPx = deltaMode === WheelEvent.DOM_DELTA_LINE ? WHEEL_LINE_HEIGHT_PX : 1;
      if (ctrlKey || metaKey) latest.current?.zoom(deltaY < 0 ? 1 : -1);
      else latest.current?.pan((deltaX + deltaY) * unitPx);
    };
    // React's own listener is passive and could not keep the page where it is.
    element.addEventListener('wheel', onWheel, { passive: false });
    return () => element.removeEventListener('wheel', onWheel);
  }, [frame, isEnabled]);
}

/** A finger never leaves: what it has touched is left when something else is pressed, or the picture goes. */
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
