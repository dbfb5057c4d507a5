/**
 * Runs the callback in a new event loop task, and returns a function that cancels it. It uses a
 * `MessageChannel`, because a chain of timers waits 4 ms each time, and a second in a background tab.
 */
export function inNextTask(callback: () => void): () => void {
  const { port1, port2 } = new MessageChannel();
  const cancel = (): void => {
    clearTimeout(timer);
    port1.onmessage = null;
    port1.close();
  };
  const run = (): void => {
    cancel();
    callback();
  };
  // A fake clock controls only timers. With this one, the callback has run once that clock advances.
  const timer = setTimeout(run);
  port1.onmessage = run;
  port2.postMessage(null);
  return cancel;
}

/**
 * Without this, a loop of awaited calls would run as a single task, so the page could not paint and
 * React would report an infinite update loop.
 */
export const nextTask = (): Promise<void> => new Promise((resolve) => void inNextTask(resolve));
