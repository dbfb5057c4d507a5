/**
 * Comes true in a task of its own. A loop of things that are waited for would otherwise be one single task, in which the
 * page never gets to show anything and React takes it for an endless update. A timer would be held back out of sight.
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
