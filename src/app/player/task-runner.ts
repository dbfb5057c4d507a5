import type { SlicedTask } from '../clock/sliced-task.ts';

interface Task {
  readonly work: SlicedTask<unknown>;
  /** If true, playback continues when the task finishes. */
  playsAfter: boolean;
  readonly isStep: boolean;
}

/** Runs one sliced task at a time, and notifies waiting callers when it finishes or is canceled. */
export class TaskRunner {
  #task: Task | null = null;
  readonly #waiters: ((done: boolean) => void)[] = [];

  get current(): Task | null {
    return this.#task;
  }

  /** Starts a task, canceling the current one. */
  start(task: Task): void {
    this.cancel();
    this.#task = task;
  }

  /** Runs one slice of the task. Returns true if the task has finished. */
  runSlice(): boolean {
    if (this.#task !== null && !this.#task.work.next().done) return false;
    this.#settle(true);
    return true;
  }

  /** Abandons the current task. Pending `settled` promises resolve to false. */
  cancel(): void {
    this.#settle(false);
  }

  settled(): Promise<boolean> {
    if (!this.#task) return Promise.resolve(true);
    return new Promise((resolve) => this.#waiters.push(resolve));
  }

  #settle(done: boolean): void {
    this.#task = null;
    for (const resolve of this.#waiters.splice(0)) resolve(done);
  }
}
