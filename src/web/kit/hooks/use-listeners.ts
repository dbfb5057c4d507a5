import { type RefObject, useLayoutEffect, useRef } from 'react';

/** Returns a ref to the value of the latest render, for a listener that outlives that render. */
export function useLatest<T>(value: T): RefObject<T> {
  const latest = useRef(value);
  useLayoutEffect(() => {
    latest.current = value;
  });
  return latest;
}

/** Calls `listen` once the element is in the page. The signal aborts when the component unmounts. */
export function useListeners<E extends HTMLElement>(
  element: RefObject<E | null>,
  listen: (element: E, signal: AbortSignal) => void,
): void {
  const latest = useLatest(listen);
  useLayoutEffect(() => {
    const listeners = new AbortController();
    if (element.current) latest.current(element.current, listeners.signal);
    return () => listeners.abort();
  }, [element, latest]);
}
