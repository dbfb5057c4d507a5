import { useCallback, useSyncExternalStore } from 'react';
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
