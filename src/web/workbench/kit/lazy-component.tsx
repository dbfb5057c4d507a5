import { type ComponentType, useSyncExternalStore } from 'react';

/**
 * A component whose code comes when it is first shown; `Fallback` stands in its place until then.
 * React's own `lazy` gives way to every other update once its code is there, and on a slow machine
 * a run that plays never stops updating: what was asked for would never appear.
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
      // Thrown where it would have been shown, a failure reaches the boundary of its region.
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
      // Whoever shows it again asks for its code again: there may be a network by then.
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
