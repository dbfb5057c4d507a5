import { type DependencyList, useEffect, useState } from 'react';

/**
 * Returns the latest result of `load`, which runs again whenever a dependency changes. If it rejects,
 * the error boundary gets the error. If it returns no promise, the last result stays.
 */
export function useResolved<T>(
  load: (isWanted: () => boolean) => Promise<T> | undefined,
  dependencies: DependencyList,
): T | undefined {
  const [value, setValue] = useState<T>();
  useEffect(() => {
    let isWanted = true;
    load(() => isWanted)?.then(
      (result) => isWanted && setValue(() => result),
      (error: unknown) =>
        setValue(() => {
          throw error;
        }),
    );
    return () => {
      isWanted = false;
    };
    // biome-ignore lint/correctness/useExhaustiveDependencies: the caller lists what `load` reads.
  }, dependencies);
  return value;
}
