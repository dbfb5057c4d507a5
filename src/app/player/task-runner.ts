import type { SlicedTask } from '../clock/sliced-task.ts';

interface TaskOptions {
  /** If true, playback continues when the task finishes. */
  readonly playsAfter: boolean;
  readonly isStep: boolean;
}

const IDLE_OPTIONS: TaskOptions = { playsAfter: false, isStep: false };

/** Runs one sliced task at a time, and notifies waiting callers when it finishes or is canceled. */
export class TaskRunner {
  #task: SlicedTask<unknown> | null = null;
  #options = IDLE_OPTIONS;
  #waiters: ((done: boolean) => void)[] = [];

  get busy(): boolean {
    return this.#task !== null;
  }
  get playsAfter(): boolean {
    return this.#options.playsAfter;
  }
  get isStep(): boolean {
    return this.#options.isStep;
  }

  /** Starts a task, canceling the current one. */
  start(task: SlicedTask<unknown>, options: TaskOptions): void {
    this.cancel();
    this.#task = task;
    this.#options = options;
  }

  /**
   * Makes playback continue when the current task finishes, overriding the task's original option.
   */
  playWhenDone(): void {
    this.#options = { ...this.#options, playsAfter: true };
  }

  /** Runs one slice of the task. Returns true if the task has finished. */
  runSlice(): boolean {
    if (this.#task !== null && !this.#task.next().done) return false;
    this.#settle(true);
    return true;
  }

  /** Abandons the current task. Pending `settled` promises resolve to false. */
  cancel(): void {
    this.#settle(false);
  }

  settled(): Promise<boolean> {
    if (!this.busy) return Promise.resolve(true);
    return new Promise((resolve) => this.#waiters.push(resolve));
  }

  #settle(done: boolean): void {
    this.#task = null;
    this.#options = IDLE_OPTIONS;
    const waiters = this.#waiters;
    this.#waiters = [];
    for (const resolve of waiters) resolve(done);
  }
}
