import { useEffect, useState } from 'react';
import type { FrameScheduler } from '../../../app/clock/frame-scheduler.ts';
import { runInSlices, type SlicedTask } from '../../../app/clock/sliced-task.ts';
import type { ReadonlyPlayer } from '../../../app/run/run-player.ts';
import type { Run } from '../../../scenario/run.ts';
import { usePage, useRunSummary } from './page.ts';

/** Creates tasks that compute a value from the run in small steps. */
interface TaskSource<T> {
  read(): SlicedTask<T>;
}

/** Runs a task in time slices, and starts a new one from the same source as the run advances. */
class SlicedTaskRunner<T> {
  readonly #player: ReadonlyPlayer;
  readonly #source: TaskSource<T>;
  #task: SlicedTask<T> | null = null;
  #run: Run | null = null;
  #count = 0;

  constructor(player: ReadonlyPlayer, source: TaskSource<T>) {
    this.#player = player;
    this.#source = source;
  }

  /** Runs tasks until a result is current. Returns a function that suspends them. */
  resume(frames: FrameScheduler, onResult: (result: T) => void): () => void {
    let cancelNext = (): void => {};
    const cancel = runInSlices(frames, this.#steps(), (result) => {
      this.#task = null;
      onResult(result);
      // If the playhead moved while the task ran, the result is stale and the task must run again.
      // During playback, leave that to the next summary update.
      if (this.#count === this.#player.count() || this.#player.state() === 'playing') return;
      cancelNext = this.resume(frames, onResult);
    });
    return () => {
      cancel();
      cancelNext();
    };
  }

  /** The run can change between two slices. */
  #steps = (): Iterator<void, T, void> => ({ next: () => this.#currentTask().next() });

  /**
   * Returns the task in progress, or starts a new one. Moving the playhead does not restart a task,
   * because the task would then never finish during playback.
   */
  #currentTask(): SlicedTask<T> {
    const run = this.#player.run();
    if (this.#task === null || run !== this.#run) {
      this.#task = this.#source.read();
      this.#count = this.#player.count();
      this.#run = run;
    }
    return this.#task;
  }
}

/**
 * Runs a task in time slices whenever the run advances. Returns the latest result, which may be
 * slightly stale, or null until the first is ready. Only the `source` passed on the first render is
 * used.
 */
export function useTimeSlicedTask<T>(source: TaskSource<T>): T | null {
  const { player, frames } = usePage();
  const count = useRunSummary((summary) => summary.count);
  const interventions = useRunSummary((summary) => summary.interventions);
  const [result, setResult] = useState<T | null>(null);
  const [runner] = useState(() => new SlicedTaskRunner(player, source));
  // biome-ignore lint/correctness/useExhaustiveDependencies: `count` and `interventions` rerun the task when the run changes.
  useEffect(
    () => runner.resume(frames, (value) => setResult(() => value)),
    [runner, count, interventions],
  );
  return result;
}
