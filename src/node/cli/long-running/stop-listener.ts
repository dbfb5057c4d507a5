import { setMaxListeners } from 'node:events';
import { setTimeout } from 'node:timers/promises';

/** One press of Ctrl+C can arrive twice within this time: from the terminal, and forwarded by npm. */
const DUPLICATE_SIGINT_WINDOW_MS = 200;

interface StopListener {
  /** Aborted on Ctrl+C, or when the reader of stderr goes away. */
  readonly signal: AbortSignal;
  /** Restores the default handling, so that another Ctrl+C ends the process at once. */
  release(): Promise<void>;
}

/** Turns Ctrl+C into a request to stop, so that the command can still report what it has done. */
export function listenForStop(): StopListener {
  const controller = new AbortController();
  const { signal } = controller;
  // Each worker adds a listener.
  setMaxListeners(0, signal);
  const stop = (): void => controller.abort();
  const onSigint = (): void => {
    if (!signal.aborted)
      console.error('Stopped. Reporting the finished seeds; Ctrl+C again skips the report.');
    stop();
  };
  process.on('SIGINT', onSigint);
  process.stderr.on('error', stop);
  return {
    signal,
    async release() {
      if (signal.aborted) await setTimeout(DUPLICATE_SIGINT_WINDOW_MS);
      process.off('SIGINT', onSigint);
      process.stderr.off('error', stop);
    },
  };
}
