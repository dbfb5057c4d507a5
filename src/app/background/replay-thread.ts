/**
 * Besides the player, two things simulate a run: an incident's recorder and the invariant
 * checker. This folder moves both to a Web Worker. They continue on the main thread if the worker is
 * unavailable, fails or stops replying. An error of the simulator then recurs there, and is reported.
 */
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import type { ReplayReplies, ReplayRequest } from './replay-jobs.ts';

/** The longest wait for a reply. The first one includes the download of the worker. */
export const REPLY_TIMEOUT_MS = 10_000;

/** The subset of the `Worker` interface that replays use. */
export interface ReplayWorker {
  onmessage: ((event: { readonly data: unknown }) => void) | null;
  onerror: ((event: { preventDefault(): void }) => void) | null;
  postMessage(request: ReplayRequest): void;
  terminate(): void;
}

/** Sends requests to a worker, which it starts on first use. */
export class ReplayThread {
  readonly #frames: FrameScheduler;
  /** Null once the worker has failed, or if the platform has none. */
  #spawn: (() => ReplayWorker) | null;
  #worker: ReplayWorker | null = null;
  #hasReplied = false;
  /** The callbacks of the unanswered requests. The worker replies in order. */
  readonly #pending: ((reply: unknown) => void)[] = [];

  constructor(frames: FrameScheduler, spawn: (() => ReplayWorker) | null = null) {
    this.#frames = frames;
    this.#spawn = spawn;
  }

  get isAvailable(): boolean {
    return this.#spawn !== null;
  }

  /** True if a request would not have to wait for the worker to load. */
  get isReady(): boolean {
    return this.isAvailable && this.#hasReplied;
  }

  /** Resolves to the reply, or to null if the caller must do the work itself. */
  request<R extends ReplayRequest>(request: R): Promise<ReplayReplies[R['job']] | null> {
    const spawn = this.#spawn;
    if (!spawn) return Promise.resolve(null);
    return new Promise((resolve) => {
      const cancelTimeout = this.#frames.after(REPLY_TIMEOUT_MS, () => this.#fail());
      this.#pending.push((reply) => {
        cancelTimeout();
        resolve(reply as ReplayReplies[R['job']] | null);
      });
      try {
        this.#worker ??= this.#listenTo(spawn());
        this.#worker.postMessage(request);
      } catch {
        this.#fail();
      }
    });
  }

  #listenTo(worker: ReplayWorker): ReplayWorker {
    worker.onmessage = ({ data }) => {
      this.#hasReplied = true;
      this.#pending.shift()?.(data);
    };
    worker.onerror = (event) => {
      event.preventDefault();
      this.#fail();
    };
    return worker;
  }

  #fail(): void {
    this.#spawn = null;
    this.#worker?.terminate();
    for (const settle of this.#pending.splice(0)) settle(null);
  }
}
