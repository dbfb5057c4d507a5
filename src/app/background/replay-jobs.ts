/** The worker's side of `ReplayThread`. Each request continues a replay for one time slice. */

import type { OperationsRecord } from '../../analysis/incidents/record.ts';
import { OperationsRecorder } from '../../analysis/incidents/recorder.ts';
import { deepEqual } from '../../base/json-values.ts';
import type { Run } from '../../scenario/run.ts';
import { assert } from '../../sim/engine/assert.ts';
import type { Position } from '../../sim/engine/time.ts';
import { EVENTS_PER_CLOCK_CHECK, TimeSlice } from '../clock/sliced-task.ts';
import { RunInvariantChecker } from '../selectors/run-checker.ts';
import type { CheckerVerdict } from '../selectors/verdict.ts';

/** Short, because playback starts at the same time as a recording. */
const SLICE_MS = 30;
/** As a recording gains on playback, its slices grow, because each reply costs the main thread time. */
const SLICE_GROWTH = 1.6;
const MAX_SLICE_MS = 500;

export type ReplayRequest =
  | { readonly job: 'ping' }
  /** The reply's record omits the first `knownCount` requests, which the caller already has. */
  | { readonly job: 'record'; readonly run: Run; readonly knownCount: number }
  /** Copying a large run takes a millisecond, so it is null if it is that of the last check. */
  | { readonly job: 'check'; readonly run: Run | null; readonly upTo: Position };

export interface ReplayReplies {
  readonly ping: true;
  readonly record: { readonly record: OperationsRecord; readonly isComplete: boolean };
  readonly check: { readonly verdict: CheckerVerdict; readonly isCaughtUp: boolean };
}

/** Keeps one recording and one check in progress. A request for another run replaces it. */
export class ReplayJobs {
  readonly #slice: TimeSlice;
  #recording: { readonly run: Run; readonly recorder: OperationsRecorder; sliceMs: number } | null =
    null;
  #checker: RunInvariantChecker | null = null;
  #checkedRun: Run | null = null;

  constructor(now: () => number) {
    this.#slice = new TimeSlice(now);
  }

  handle(request: ReplayRequest): ReplayReplies[ReplayRequest['job']] {
    if (request.job === 'ping') return true;
    return request.job === 'record'
      ? this.#record(request.run, request.knownCount)
      : this.#check(request.run, request.upTo);
  }

  #record(run: Run, knownCount: number): ReplayReplies['record'] {
    if (!this.#recording || !deepEqual(this.#recording.run, run))
      this.#recording = { run, recorder: new OperationsRecorder(run), sliceMs: SLICE_MS };
    const { recorder, sliceMs } = this.#recording;
    this.#slice.start(sliceMs);
    this.#recording.sliceMs = Math.min(sliceMs * SLICE_GROWTH, MAX_SLICE_MS);
    let isComplete: boolean;
    do isComplete = recorder.advance(run.scenario.lengthUs, EVENTS_PER_CLOCK_CHECK);
    while (!isComplete && !this.#slice.isExpired());
    if (isComplete) this.#recording = null;
    const record = recorder.record();
    return { record: { ...record, requests: record.requests.slice(knownCount) }, isComplete };
  }

  #check(newRun: Run | null, upTo: Position): ReplayReplies['check'] {
    const run = newRun ?? this.#checkedRun;
    assert(run, 'the first check has no run');
    this.#checkedRun = run;
    this.#slice.start(SLICE_MS);
    this.#checker ??= new RunInvariantChecker(run);
    const isCaughtUp = this.#checker.checkUpTo(run, upTo, () => this.#slice.isExpired());
    return { verdict: this.#checker.verdict, isCaughtUp };
  }
}
