import { type RefObject, useEffect, useRef } from 'react';

/**
 * Returns a ref for a heading that takes focus when the focused button has been removed, so that
 * keyboard users continue from the new content. Focus is checked on mount and whenever `resetKey`
 * changes.
 */
export function useHeadingFocus(resetKey: unknown = null): RefObject<HTMLHeadingElement | null> {
  const heading = useRef<HTMLHeadingElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new `resetKey` means that the focused button may have been removed.
  useEffect(() => {
    // Do not steal focus from another element, such as a tab.
    if (document.activeElement === document.body) heading.current?.focus({ preventScroll: true });
  }, [resetKey]);
  return heading;
}
