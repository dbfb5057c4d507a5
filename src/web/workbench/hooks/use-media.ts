import { useSyncExternalStore } from 'react';

/** React asks at every rendering: each query is made once. */
const queryListCache = new Map<string, MediaQueryList>();

function getQueryList(query: string): MediaQueryList {
  const list = queryListCache.get(query) ?? matchMedia(query);
  queryListCache.set(query, list);
  return list;
}

/** Whether a media query holds now. */
export function useMediaQuery(query: string): boolean {
  return useSyncExternalStore(
    (onChange) => {
      const list = getQueryList(query);
      list.addEventListener('change', onChange);
      return () => list.removeEventListener('change', onChange);
    },
    () => getQueryList(query).matches,
  );
}
