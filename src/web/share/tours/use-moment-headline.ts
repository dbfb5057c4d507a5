import { useEffect, useReducer } from 'react';

const headlinesByLink = new Map<string, string>();
/** Each moment replays its run, so only one is opened at a time. */
let queue = Promise.resolve();

/** Returns the headline that a moment opens with, or '' until it is known. */
export function useMomentHeadline(link: string, isNeeded: boolean): string {
  const [, rerender] = useReducer((count: number) => count + 1, 0);
  useEffect(() => {
    if (!isNeeded || headlinesByLink.has(link)) return;
    const controller = new AbortController();
    const find = async (): Promise<void> => {
      const { findMomentHeadline } = await import('./moment-headline.ts');
      headlinesByLink.set(link, await findMomentHeadline(link, controller.signal));
      rerender();
    };
    queue = queue.then(find).catch((error) => {
      if (!controller.signal.aborted) reportError(error);
    });
    return () => controller.abort();
  }, [link, isNeeded]);
  return headlinesByLink.get(link) ?? '';
}
