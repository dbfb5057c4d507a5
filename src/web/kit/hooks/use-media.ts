import { useCallback, useSyncExternalStore } from 'react';
import { watchPixelRatio } from '../../../graphics/host/pixel-ratio.ts';
import { watchPrinting } from '../../../graphics/host/printing.ts';

/** Caches each `MediaQueryList`, because React reads the query on every render. */
const queryListCache = new Map<string, MediaQueryList>();

function getQueryList(query: string): MediaQueryList {
  const list = queryListCache.get(query) ?? matchMedia(query);
  queryListCache.set(query, list);
  return list;
}

/** Returns whether a media query matches, and re-renders when that changes. */
export function useMediaQuery(query: string): boolean {
  const subscribe = useCallback(
    (onChange: () => void) => {
      const listeners = new AbortController();
      getQueryList(query).addEventListener('change', onChange, { signal: listeners.signal });
      watchPrinting(onChange, listeners.signal);
      return () => listeners.abort();
    },
    [query],
  );
  return useSyncExternalStore(subscribe, () => getQueryList(query).matches);
}

function subscribeToPixelRatio(onChange: () => void): () => void {
  const listener = new AbortController();
  watchPixelRatio(onChange, listener.signal);
  return () => listener.abort();
}

/** Returns the device pixel ratio, and re-renders when it changes. */
export const usePixelRatio = (): number =>
  useSyncExternalStore(subscribeToPixelRatio, () => devicePixelRatio);
