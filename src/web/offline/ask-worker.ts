/** Resolves to the worker's reply. Never settles if the worker does not reply. */
export const askWorker = (worker: ServiceWorker, request: string): Promise<unknown> =>
  new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data }) => {
      port1.close();
      resolve(data);
    };
    worker.postMessage(request, [port2]);
  });
