import type { SlicedTask } from '../clock/sliced-task.ts';

interface TaskOptions {
  /** Time runs on when it is done. */
  readonly playsAfter: boolean;
  readonly isStep: boolean;
}

const IDLE_OPTIONS: TaskOptions = { playsAfter: false, isStep: false };

/** The one errand that is under way, if any, and whoever waits for its end. */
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

  /** Puts an errand in place of the one under way, which is thereby ended. */
  start(task: SlicedTask<unknown>, options: TaskOptions): void {
    this.cancel();
    this.#task = task;
    this.#options = options;
  }

  /** Time runs on when what is under way is done, whatever was meant before. */
  playWhenDone(): void {
    this.#options = { ...this.#options, playsAfter: true };
  }

  /** Does one slice. True when that was the last. */
  runSlice(): boolean {
    if (this.#task !== null && !this.#task.next().done) return false;
    this.#settle(true);
    return true;
  }

  /** Ends it where it is. */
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
