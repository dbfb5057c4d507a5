import type { AttemptStack } from '../../lessons/adapters/incident/attempts.ts';
import type { Recording } from '../../lessons/adapters/incident/recording.ts';
import { type Micros, seconds } from '../../sim/engine/time.ts';
import type { FrameScheduler } from '../clock/frame-scheduler.ts';
import { EVENTS_PER_CLOCK_CHECK, runSlice, type SlicedTask } from '../clock/sliced-task.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { ReplayThread } from './replay-thread.ts';

/** How far a recording must be ahead of the playhead for the outcomes of requests to be known. */
const LEAD_US = seconds(2);
/** Keeps the worker's download from competing with the incident's first picture. */
const WORKER_DELAY_MS = 250;

interface RecordingSchedulerDeps {
  readonly player: RunPlayer;
  readonly frames: FrameScheduler;
  readonly replayThread: ReplayThread;
  attempts(): AttemptStack | null;
  onComplete(): void;
}

/**
 * Completes the recordings of an incident's attempts, newest first. Until the worker has loaded, the
 * main thread records what the screen needs, so nothing waits for that download.
 */
export class RecordingScheduler {
  readonly #deps: RecordingSchedulerDeps;
  #isSlicePending = false;
  #isWorkerRequested = false;

  constructor(deps: RecordingSchedulerDeps) {
    this.#deps = deps;
  }

  /** Must be called whenever the player or the attempts change. */
  update(): void {
    const { player, replayThread, attempts } = this.#deps;
    const current = attempts()?.current.recording;
    // The worker records from the start of the run, so the main thread keeps recording until the
    // worker has caught up with it.
    const needsMainThread = !replayThread.isReady || current?.isSimulating;
    if (current && needsMainThread && player.state() === 'playing' && player.shownUs() > 0) {
      this.#loadWorker();
      // Timers starve while frames are slow, so playback itself keeps the recording ahead of it.
      runSlice(this.#deps.frames, this.#recordUpTo(current, player.shownUs() + LEAD_US));
    }
    this.#scheduleSlice();
  }

  #loadWorker(): void {
    if (this.#isWorkerRequested) return;
    this.#isWorkerRequested = true;
    const { frames, replayThread } = this.#deps;
    frames.after(WORKER_DELAY_MS, () => void replayThread.request({ job: 'ping' }));
  }

  #nextRecording(): Recording | undefined {
    const { player, replayThread, attempts } = this.#deps;
    const stack = attempts();
    // The part that lies ahead of playback can wait for the worker.
    const canWait =
      replayThread.isAvailable && !replayThread.isReady && player.state() === 'playing';
    return stack?.all.findLast(
      (each) => !each.recording.outcome && !(canWait && each === stack.current),
    )?.recording;
  }

  #scheduleSlice(): void {
    const { frames, replayThread } = this.#deps;
    const recording = this.#isSlicePending ? undefined : this.#nextRecording();
    if (!recording) return;
    this.#isSlicePending = true;
    if (replayThread.isReady) void this.#recordInWorker(recording);
    else
      frames.after(0, () => {
        this.#isSlicePending = false;
        const next = this.#nextRecording();
        if (next) runSlice(frames, this.#recordUpTo(next, Number.POSITIVE_INFINITY));
        this.#scheduleSlice();
      });
  }

  async #recordInWorker(recording: Recording): Promise<void> {
    const { replayThread, onComplete } = this.#deps;
    const requests = recording.record()?.requests ?? [];
    const firstPending = requests.findIndex(({ outcome }) => outcome === 'pending');
    const known = firstPending < 0 ? requests : requests.slice(0, firstPending);
    const reply = await replayThread.request({
      job: 'record',
      run: recording.run,
      knownCount: known.length,
    });
    this.#isSlicePending = false;
    if (reply)
      recording.accept(
        { ...reply.record, requests: known.concat(reply.record.requests) },
        reply.isComplete,
      );
    if (recording.outcome) onComplete();
    this.#scheduleSlice();
  }

  *#recordUpTo(recording: Recording, toUs: Micros): SlicedTask {
    while (!recording.outcome && recording.untilUs < toUs) {
      recording.advance(EVENTS_PER_CLOCK_CHECK);
      if (recording.outcome) this.#deps.onComplete();
      yield;
    }
  }
}
