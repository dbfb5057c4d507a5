import { type RefObject, useLayoutEffect, useRef } from 'react';

/** Returns a container's ref. If a render removes its focused element, `fallback` gets the focus. */
export function useFocusFallback<E extends HTMLElement>(
  fallback: RefObject<HTMLElement | null> | (() => void),
): RefObject<E | null> {
  const container = useRef<E>(null);
  // Read during the render, because browsers disagree on whether a removed element fires `blur`.
  const hadFocus = container.current?.contains(document.activeElement);
  useLayoutEffect(() => {
    if (!hadFocus || document.activeElement !== document.body) return;
    if (typeof fallback === 'function') fallback();
    else fallback.current?.focus({ preventScroll: true });
  });
  return container;
}
