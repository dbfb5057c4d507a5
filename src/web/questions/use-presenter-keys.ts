import { useEffectEvent, useLayoutEffect } from 'react';
import { usePage } from '../kit/hooks/page.ts';
import { hasBrowserModifier } from '../kit/modifiers.ts';

/**
 * Maps keys to commands. Covers both the keys that presentation remotes send and those convenient
 * on a keyboard.
 */
const COMMAND_BY_KEY: Readonly<Record<string, 'next' | 'back' | 'exit'>> = {
  ' ': 'next',
  Enter: 'next',
  ArrowRight: 'next',
  ArrowDown: 'next',
  PageDown: 'next',
  ArrowLeft: 'back',
  ArrowUp: 'back',
  PageUp: 'back',
  Backspace: 'back',
  Escape: 'exit',
};

/** Handles the keys of presentation mode, except in the story, which has its own. */
export function usePresenterKeys(handlers: { next(): void; back(): void }): void {
  const { store } = usePage();
  const onKeyDown = useEffectEvent((event: KeyboardEvent) => {
    const { presenting, story, course, setPresenting } = store.getState();
    const { key, target, repeat } = event;
    const command = COMMAND_BY_KEY[key];
    if (!command || !presenting || story !== null || course !== null || hasBrowserModifier(event))
      return;
    if (target instanceof Element && target.closest('dialog, [role=dialog], [role=menu]')) return;
    // Prevent the browser and the app's other shortcuts from also handling the key.
    event.preventDefault();
    event.stopImmediatePropagation();
    if (repeat) return;
    if (command === 'exit') setPresenting(false);
    else handlers[command]();
  });
  useLayoutEffect(() => {
    addEventListener('keydown', onKeyDown, { capture: true });
    return () => removeEventListener('keydown', onKeyDown, { capture: true });
  }, []);
}
