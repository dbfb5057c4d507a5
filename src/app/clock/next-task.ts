/**
 * Resolves in a new event loop task. Without this, a loop of awaited calls would run as a single
 * task, so the page could not paint and React would report an infinite update loop. It uses a
 * `MessageChannel` because browsers throttle timers in background tabs.
 */
export const nextTask = (): Promise<void> =>
  new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => {
      port1.close();
      resolve();
    };
    port2.postMessage(null);
  });
