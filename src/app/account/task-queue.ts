import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import { runSlice } from '../clock/sliced-task.ts';
import type { PlayerHandle } from '../player/create-player.ts';

/** Shorter work shows no progress, which would only flicker. */
const PROGRESS_DELAY_MS = 400;

/** Long work that yields its progress, from 0 to 1, about every millisecond. */
export type ProgressTask<T> = Generator<number, T, void>;

interface QueuedTask {
  readonly task: ProgressTask<unknown>;
  readonly addedMs: number;
  fraction: number;
  isWanted(): boolean;
  resolve(result: unknown): void;
  reject(error: unknown): void;
}

/** Runs tasks in time slices. The newest goes first, because the user has just asked for it. */
export class TaskQueue {
  readonly #frames: FrameScheduler;
  readonly #awaitedWork: Set<object>;
  readonly #afterSlice: () => void;
  #queue: readonly QueuedTask[] = [];
  #cancelTimer: (() => void) | null = null;

  constructor({ frames, awaitedWork }: PlayerHandle, afterSlice: () => void) {
    this.#frames = frames;
    this.#awaitedWork = awaitedWork;
    this.#afterSlice = afterSlice;
  }

  get isEmpty(): boolean {
    return this.#queue.length === 0;
  }

  get progress(): number | null {
    const isLong = ({ addedMs }: QueuedTask) => this.#frames.now() - addedMs >= PROGRESS_DELAY_MS;
    return this.#queue.find(isLong)?.fraction ?? null;
  }

  has(task: ProgressTask<unknown> | null): boolean {
    return this.#queue.some((each) => each.task === task);
  }

  /** Resolves to the task's result, or to null if it is canceled or no longer wanted. */
  add<T>(task: ProgressTask<T>, isWanted: () => boolean): Promise<T | null> {
    return new Promise((resolve, reject) => {
      const addedMs = this.#frames.now();
      this.#setQueue([{ task, addedMs, fraction: 0, isWanted, resolve, reject }, ...this.#queue]);
    });
  }

  cancel(task: ProgressTask<unknown> | null): void {
    this.#queue.find((each) => each.task === task)?.resolve(null);
    this.#setQueue(this.#queue.filter((each) => each.task !== task));
  }

  cancelAll(): void {
    for (const { task } of this.#queue) this.cancel(task);
  }

  #setQueue(queue: readonly QueuedTask[]): void {
    this.#queue = queue;
    this.#cancelTimer?.();
    const [next] = queue;
    if (next) this.#awaitedWork.add(this);
    else this.#awaitedWork.delete(this);
    this.#cancelTimer = next ? this.#frames.after(0, () => this.#runSlice(next)) : null;
  }

  #runSlice(queued: QueuedTask): void {
    const isDone = this.#advance(queued);
    this.#setQueue(this.#queue.filter((each) => !isDone || each !== queued));
    this.#afterSlice();
  }

  /** Returns true once the task has settled. */
  #advance(queued: QueuedTask): boolean {
    try {
      const step = queued.isWanted() ? runSlice(this.#frames, queued.task) : null;
      if (step && !step.done) {
        queued.fraction = step.value;
        return false;
      }
      queued.resolve(step ? step.value : null);
    } catch (error) {
      queued.reject(error);
    }
    return true;
  }
}
