import { useCallback, useRef, useSyncExternalStore } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import { stopAll } from '../stop-all.ts';

interface Source {
  subscribe(listener: () => void): () => void;
}

/**
 * Returns what `read` computes from the sources, and renders again only if that is no longer equal.
 * The number of sources must not change.
 */
export function useFollowed<T>(
  sources: readonly Source[],
  read: () => T,
  isEqual: (a: T, b: T) => boolean = shallow,
): T {
  const last = useRef<{ readonly value: T }>(null);
  const changeCount = useRef(0);
  const subscribe = useCallback((listener: () => void) => {
    const onChange = (): void => {
      changeCount.current++;
      listener();
    };
    const stop = stopAll(sources.map((source) => source.subscribe(onChange)));
    // A source may have changed since the render.
    changeCount.current++;
    return stop;
    // biome-ignore lint/correctness/useExhaustiveDependencies: each source is a dependency.
  }, sources);
  // React expects the same value until a source changes, but the account computes whenever it is read.
  let readAt = -1;
  return useSyncExternalStore(subscribe, () => {
    if (last.current && readAt === changeCount.current) return last.current.value;
    readAt = changeCount.current;
    const value = read();
    if (!last.current || !isEqual(last.current.value, value)) last.current = { value };
    return last.current.value;
  });
}
