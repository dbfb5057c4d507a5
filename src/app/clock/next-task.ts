/** Opening a channel for each slice would take 3% of a seek, so the tasks share one. */
let channel: MessageChannel | undefined;
const queue: (() => void)[] = [];

function runOldest(this: MessagePort): void {
  const run = queue.shift();
  // In Node, a listener would keep the process alive.
  if (queue.length === 0) this.onmessage = null;
  run?.();
}

/**
 * Runs the callback in a new event loop task, and returns a function that cancels it. It uses a
 * `MessageChannel`, because a chain of timers waits 4 ms each time, and a second in a background tab.
 */
export function inNextTask(callback: () => void): () => void {
  let isPending = true;
  const cancel = (): void => {
    clearTimeout(timer);
    isPending = false;
  };
  const run = (): void => {
    if (!isPending) return;
    cancel();
    callback();
  };
  // A fake clock controls only timers. With this one, the callback has run once that clock advances.
  const timer = setTimeout(run);
  queue.push(run);
  channel ??= new MessageChannel();
  channel.port1.onmessage = runOldest;
  channel.port2.postMessage(null);
  return cancel;
}

/**
 * Without this, a loop of awaited calls would run as a single task, so the page could not paint and
 * React would report an infinite update loop.
 */
export const nextTask = (): Promise<void> => new Promise((resolve) => void inNextTask(resolve));
