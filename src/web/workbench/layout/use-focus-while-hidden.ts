import { useLayoutEffect, useRef } from 'react';
import { focusMainButton } from '../../frame/bar.ts';
import { focusWhenMounted } from '../../kit/regions.ts';

/** The stepper hides the panel, so the focus moves from there to the main button, and back afterward. */
export function useFocusWhileHidden(isHidden: boolean) {
  const panel = useRef<HTMLElement>(null);
  const origin = useRef<HTMLElement | null>(null);
  useLayoutEffect(() => {
    const [focused, before] = [document.activeElement, origin.current];
    origin.current = null;
    if (isHidden && focused instanceof HTMLElement && panel.current?.contains(focused)) {
      origin.current = focused;
      focusMainButton();
    }
    // A user who has left the steps for a view keeps the focus on its tab.
    if (!before || isHidden || focused?.closest('#header')) return;
    (before.isConnected ? before : panel.current)?.focus();
    // After a kill, the result is computed again, and its button is a new element.
    if (!before.isConnected && before.id) focusWhenMounted(before.id);
  }, [isHidden]);
  return panel;
}
