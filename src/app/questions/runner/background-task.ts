import { areSameInputs } from '../../../base/memoize.ts';
import type { FrameScheduler } from '../../clock/frame-scheduler.ts';
import { runInSlices, type SlicedTask } from '../../clock/sliced-task.ts';

/** Runs one task at a time in slices, so that a caption can depend on a result that takes many frames. */
export class BackgroundTask {
  readonly #frames: FrameScheduler;
  #latest: { readonly key: readonly unknown[]; result?: unknown } | null = null;
  #cancel = (): void => {};

  constructor(frames: FrameScheduler) {
    this.#frames = frames;
  }

  /** Replaces the running task. The first slice runs at once. */
  start<T>(task: SlicedTask<T>, onResult: (result: T) => void): void {
    this.#cancel();
    this.#cancel = runInSlices(this.#frames, task, onResult);
  }

  /**
   * Returns the result for `key`, or undefined and calls `onReady` later. A new key replaces the
   * running task.
   */
  resultOf<T>(
    key: readonly unknown[],
    create: () => SlicedTask<T>,
    onReady: () => void,
  ): T | undefined {
    if (!this.#latest || !areSameInputs(this.#latest.key, key)) {
      const latest: { readonly key: readonly unknown[]; result?: T } = { key };
      let hasReturned = false;
      this.#latest = latest;
      this.start(create(), (result) => {
        latest.result = result;
        if (hasReturned) onReady();
      });
      hasReturned = true;
    }
    return this.#latest?.result as T | undefined;
  }
}
