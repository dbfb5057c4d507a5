import type { FrameScheduler } from '../../clock/frame-scheduler.ts';
import { type SlicedTask, TimeSlice } from '../../clock/sliced-task.ts';

/** Runs one task at a time in slices, so that a caption can depend on a result that takes many frames. */
export class BackgroundTask {
  readonly #frames: FrameScheduler;
  readonly #onResult: () => void;
  #latest: { readonly key: readonly unknown[]; result?: unknown } | null = null;
  #cancel = (): void => {};

  constructor(frames: FrameScheduler, onResult: () => void) {
    this.#frames = frames;
    this.#onResult = onResult;
  }

  /** Returns the result for `key`, or undefined until it is ready. A new key replaces the running task. */
  resultOf<T>(key: readonly unknown[], start: () => SlicedTask<T>): T | undefined {
    if (!this.#latest?.key.every((part, i) => part === key[i])) {
      this.#cancel();
      this.#latest = { key };
      this.#runSlice(start(), () => {});
    }
    return this.#latest?.result as T | undefined;
  }

  #runSlice(task: SlicedTask<unknown>, onResult: () => void): void {
    const slice = new TimeSlice(() => this.#frames.now());
    slice.start();
    let step = task.next();
    while (!step.done && !slice.isExpired()) step = task.next();
    if (!step.done)
      this.#cancel = this.#frames.after(0, () => this.#runSlice(task, this.#onResult));
    else if (this.#latest) {
      this.#latest.result = step.value;
      onResult();
    }
  }
}
