import { type PointerEvent, type RefObject, useEffect, useRef } from 'react';

/** Hears how far a picture is moved towards what lies to its right. */
export type Dragged = (dxPx: number) => void;

/** A pointer that went further than this has dragged the picture. */
const CLICK_PX = 4;
const LINE_PX = 16;

/** A pressed pointer pulls the picture along. `move` and `end` tell whether it does. */
export function useDrag(pan: Dragged | null) {
  const grip = useRef<{ x: number; pulls: boolean } | null>(null);
  return {
    begin: ({ button, clientX: x }: PointerEvent): void => {
      if (button === 0) grip.current = { x, pulls: false };
    },
    move: ({ clientX: x, currentTarget, pointerId, buttons }: PointerEvent): boolean => {
      const held = buttons === 0 ? null : grip.current;
      if (!pan || !held || (!held.pulls && Math.abs(x - held.x) <= CLICK_PX)) return false;
      // From here on the click belongs to the frame, and presses nothing in the picture.
      if (!held.pulls) currentTarget.setPointerCapture(pointerId);
      pan(held.x - x);
      grip.current = { x, pulls: true };
      return true;
    },
    end: (): boolean => {
      const pulled = grip.current?.pulls ?? false;
      grip.current = null;
      return pulled;
    },
  };
}

interface Wheel {
  readonly pan: Dragged;
  zoom(direction: 1 | -1): void;
}

/** A wheel turned over the picture, either way. */
export function useWheel(frame: RefObject<HTMLElement | null>, wheel: Wheel | null): void {
  const latest = useRef(wheel);
  latest.current = wheel;
  const isOn = wheel !== null;
  useEffect(() => {
    const element = frame.current;
    if (!element || !isOn) return;
    const turn = (event: WheelEvent): void => {
      event.preventDefault();
      const { deltaX, deltaY, deltaMode, ctrlKey, metaKey } = event;
      const unitPx = deltaMode === WheelEvent.DOM_DELTA_LINE ? LINE_PX : 1;
      if (ctrlKey || metaKey) latest.current?.zoom(deltaY < 0 ? 1 : -1);
      else latest.current?.pan((deltaX + deltaY) * unitPx);
    };
    // React's own listener is passive and could not keep the page where it is.
    element.addEventListener('wheel', turn, { passive: false });
    return () => element.removeEventListener('wheel', turn);
  }, [frame, isOn]);
}

/** A finger never leaves: what it has touched is left when something else is pressed, or the picture goes. */
export function useLeaving(frame: RefObject<HTMLElement | null>, leave: (() => void) | null): void {
  const latest = useRef(leave);
  latest.current = leave;
  useEffect(() => {
    const pressed = ({ target }: Event): void => {
      if (!frame.current?.contains(target as Node)) latest.current?.();
    };
    document.addEventListener('pointerdown', pressed);
    return () => {
      document.removeEventListener('pointerdown', pressed);
      latest.current?.();
    };
  }, [frame]);
}
