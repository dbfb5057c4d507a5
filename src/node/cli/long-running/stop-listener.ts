import { setMaxListeners } from 'node:events';
import { setTimeout } from 'node:timers/promises';

/**
 * A single Ctrl+C can arrive twice within this window: once from the terminal, and once forwarded
 * by npm.
 */
const DUPLICATE_SIGINT_WINDOW_MS = 200;

/**
 * Turns Ctrl+C into a request to stop, so that the command can still report its partial results.
 * The signal is also aborted when the pipe for standard error is closed.
 */
export function listenForStop() {
  const controller = new AbortController();
  const { signal } = controller;
  // Each worker adds an abort listener, so lift the limit on listeners.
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
    /** Restores the default signal handling, so that another Ctrl+C ends the process immediately. */
    async release() {
      if (signal.aborted) await setTimeout(DUPLICATE_SIGINT_WINDOW_MS);
      process.off('SIGINT', onSigint);
      process.stderr.off('error', stop);
    },
  };
}
