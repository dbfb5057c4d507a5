import { type ComponentType, useSyncExternalStore } from 'react';
import { Emitter } from '../../sim/engine/emitter.ts';

type LazyComponent<P> = ComponentType<P> & {
  /** Loads the code ahead of time, so that the first render needs no fallback. Never rejects. */
  preload(): Promise<void>;
};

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
): LazyComponent<P> {
  let current = Fallback;
  let request: Promise<void> | null = null;
  let failed = false;
  const changes = new Emitter();
  const setComponent = (component: ComponentType<P>): void => {
    current = component;
    changes.emit();
  };
  const onLoadError = (error: unknown): void => {
    if (!changes.hasListeners) {
      request = null;
      return;
    }
    failed = true;
    // Throw during render so that the error reaches the region's error boundary.
    setComponent(() => {
      throw error;
    });
  };
  const preload = (): Promise<void> => {
    request ??= load().then(setComponent, onLoadError);
    return request;
  };
  const subscribe = (listener: () => void): (() => void) => {
    const stopListening = changes.subscribe(listener);
    void preload();
    return () => {
      stopListening();
      if (!failed || changes.hasListeners) return;
      // Reset so that the next mount retries the load, in case the network is back.
      current = Fallback;
      request = null;
      failed = false;
    };
  };
  function Lazy(props: P) {
    const Current = useSyncExternalStore(subscribe, () => current);
    return <Current {...props} />;
  }
  return Object.assign(Lazy, { preload });
}
