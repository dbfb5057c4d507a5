import type { RefObject } from 'react';
import { isRepeatedClick, watchDoubleTaps } from '../../graphics/host/repeated-click.ts';
import { useLatest, useListeners } from '../kit/hooks/use-listeners.ts';

/**
 * Ignores the rest of a double click if its first click changed what `target` does. `readPurpose`
 * returns a value that stands for that, such as a button's untranslated label.
 */
export function guardDoubleClicks(
  target: EventTarget,
  readPurpose: () => string | boolean,
  signal?: AbortSignal,
): void {
  let previous: string | boolean | undefined;
  let hasChanged = false;
  const guard = (event: Event & { readonly detail?: number }): void => {
    if (event.type === 'mousedown') {
      const purpose = readPurpose();
      hasChanged = purpose !== previous;
      previous = purpose;
    }
    if (!isRepeatedClick({ detail: event.detail ?? 0 }) || !hasChanged) return;
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  for (const type of ['mousedown', 'click'])
    target.addEventListener(type, guard, { capture: true, ...(signal && { signal }) });
}

export function useDoubleClickGuard(
  element: RefObject<HTMLElement | null>,
  purpose: string | boolean,
): void {
  const latest = useLatest(purpose);
  useListeners(element, (target, signal) =>
    guardDoubleClicks(target, () => latest.current, signal),
  );
}

const DOUBLE_CLICK = { maxDelayMs: 500, maxDistancePx: 30 };

const overlayOf = ({ target }: Event): Element | null =>
  target instanceof Element ? target.closest('[role=dialog], [role=menu]') : null;

/**
 * Ignores the rest of a double click whose first click opened or closed a menu or a dialog. It would
 * press whatever has come under the pointer.
 */
export function guardAgainstStrayClicks(): void {
  let firstOverlay: Element | null = null;
  let firstClick: MouseEvent | null = null;
  const guard = (event: MouseEvent): void => {
    if (!isRepeatedClick(event)) {
      if (event.type === 'click') [firstClick, firstOverlay] = [event, overlayOf(event)];
    } else if (overlayOf(event) !== firstOverlay) {
      event.preventDefault();
      event.stopImmediatePropagation();
    }
  };
  // A slider moves on `pointerdown`, which does not count clicks.
  const guardSlider = (event: PointerEvent): void => {
    if (!firstClick || !firstOverlay || !(event.target instanceof HTMLInputElement)) return;
    const isRepeated =
      event.timeStamp - firstClick.timeStamp < DOUBLE_CLICK.maxDelayMs &&
      Math.hypot(event.x - firstClick.x, event.y - firstClick.y) < DOUBLE_CLICK.maxDistancePx;
    if (isRepeated && !overlayOf(event)) event.stopPropagation();
  };
  watchDoubleTaps();
  addEventListener('pointerdown', guardSlider, true);
  for (const type of ['mousedown', 'click', 'dblclick'] as const)
    addEventListener(type, guard, true);
}
