import { useEffect, useState } from 'react';

/** The longest wait for a frame. A hidden page paints none. */
const MAX_WAIT_MS = 100;

/**
 * Returns `value`, but after a change keeps the previous value until the browser has painted.
 * React's `useDeferredValue` does not wait for a paint, so a slow render would still delay it.
 */
export function useValueAfterPaint<T>(value: T): T {
  const [painted, setPainted] = useState(value);
  useEffect(() => {
    if (value === painted) return;
    const update = (): void => setPainted(value);
    let timer = setTimeout(update, MAX_WAIT_MS);
    // A frame callback runs just before the paint, so a task that it queues runs just after.
    const frame = requestAnimationFrame(() => {
      clearTimeout(timer);
      timer = setTimeout(update);
    });
    return () => {
      cancelAnimationFrame(frame);
      clearTimeout(timer);
    };
  }, [value, painted]);
  return painted;
}
