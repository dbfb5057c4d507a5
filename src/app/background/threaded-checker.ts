import type { Run } from '../../scenario/run.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';
import type { RunChecker } from '../selectors/background-checker.ts';
import { RunInvariantChecker } from '../selectors/run-checker.ts';
import { type CheckerVerdict, EMPTY_VERDICT } from '../selectors/verdict.ts';
import type { ReplayReplies } from './replay-jobs.ts';
import type { ReplayThread } from './replay-thread.ts';

interface CheckRequest {
  readonly run: Run;
  readonly upTo: Position;
  /** Undefined until the worker has replied or failed. */
  reply?: ReplayReplies['check'] | null;
}

/** Checks invariants in the worker while `prefersThread` returns true, and otherwise directly. */
export class ThreadedChecker implements RunChecker {
  readonly #thread: ReplayThread;
  readonly #prefersThread: () => boolean;
  readonly #local: RunInvariantChecker;
  #request: CheckRequest | null = null;
  /** The run that `verdict` is about. */
  #run: Run;
  verdict: CheckerVerdict;

  constructor(run: Run, thread: ReplayThread, prefersThread: () => boolean) {
    this.#thread = thread;
    this.#prefersThread = prefersThread;
    this.#local = new RunInvariantChecker(run);
    this.#run = run;
    this.verdict = this.#local.verdict;
  }

  checkUpTo(run: Run, upTo: Position, shouldYield: () => boolean): boolean {
    if (run !== this.#run)
      this.verdict = { ...EMPTY_VERDICT, invariantCount: this.verdict.invariantCount };
    this.#run = run;
    if (this.#thread.isAvailable && this.#prefersThread()) return this.#poll(run, upTo);
    const isCaughtUp = this.#local.checkUpTo(run, upTo, shouldYield);
    this.#adopt(this.#local.verdict, isCaughtUp);
    return isCaughtUp;
  }

  /** A check that moves to the other thread starts over, which must not hide a known violation. */
  #adopt(verdict: CheckerVerdict, isCaughtUp: boolean): void {
    if (isCaughtUp || comparePositions(verdict.upTo, this.verdict.upTo) >= 0)
      this.verdict = verdict;
  }

  /** Takes the worker's reply if it has arrived, and requests another slice unless it reached `upTo`. */
  #poll(run: Run, upTo: Position): boolean {
    const last = this.#request;
    if (last && last.reply === undefined) return false;
    if (last?.reply && last.run === run) {
      this.#adopt(last.reply.verdict, last.reply.isCaughtUp);
      if (last.reply.isCaughtUp && comparePositions(last.upTo, upTo) === 0) return true;
    }
    const request: CheckRequest = { run, upTo };
    this.#request = request;
    void this.#thread
      .request({ job: 'check', run: last?.run === run ? null : run, upTo })
      .then((reply) => {
        request.reply = reply;
      });
    return false;
  }
}
