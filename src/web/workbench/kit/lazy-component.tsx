import { type ComponentType, useSyncExternalStore } from 'react';

/**
 * Returns a component whose code is loaded when it is first rendered. `Fallback` is shown until
 * then.
 *
 * React's `lazy` is unsuitable because it renders the loaded component at a lower priority than
 * other updates. On a slow device, playback updates never stop, so the component would never
 * appear.
 */
export function lazyComponent<P extends object>(
  load: () => Promise<ComponentType<P>>,
  Fallback: ComponentType<P> = () => null,
): ComponentType<P> {
  let current = Fallback;
  let requested = false;
  let failed = false;
  const listeners = new Set<() => void>();
  const setComponent = (component: ComponentType<P>): void => {
    current = component;
    for (const listener of listeners) listener();
  };
  const subscribe = (listener: () => void): (() => void) => {
    listeners.add(listener);
    if (!requested) {
      requested = true;
      // On failure, throw during render so that the error reaches the region's error boundary.
      load().then(setComponent, (error: unknown) => {
        if (listeners.size === 0) {
          requested = false;
          return;
        }
        failed = true;
        setComponent(() => {
          throw error;
        });
      });
    }
    return () => {
      listeners.delete(listener);
      if (!failed || listeners.size > 0) return;
      // Reset so that the next mount retries the load, in case the network is back.
      current = Fallback;
      requested = false;
      failed = false;
    };
  };
  return function LazyComponent(props: P) {
    const Current = useSyncExternalStore(subscribe, () => current);
    return <Current {...props} />;
  };
}
