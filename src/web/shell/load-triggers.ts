/**
 * Loads the rest of the app when the user does something that the sandbox does not
 * handle. Returns a function that removes the listeners.
 */
export function loadAppOnInput(load: () => Promise<unknown>): () => void {
  const listeners = new AbortController();
  const options = { signal: listeners.signal, passive: true };
  // Dispatch a key press again afterward, so that it is not lost.
  const replayKey = (event: KeyboardEvent): void =>
    void load().then(() => event.target?.dispatchEvent(new KeyboardEvent(event.type, event)));
  addEventListener('keydown', replayKey, options);
  // The app opens the definition of a glossary term that has the focus.
  addEventListener(
    'focusin',
    () => document.activeElement?.matches('[data-term]') && load(),
    options,
  );
  // A link that is pasted into the address bar changes only the URL fragment.
  addEventListener('hashchange', load, options);
  // The wheel and a pinch zoom the picture.
  addEventListener('wheel', load, options);
  addEventListener('touchstart', ({ touches }) => touches.length > 1 && load(), options);
  return () => listeners.abort();
}
