import { useEffect, useState } from 'react';
import { type SlicedTask, TimeSlice } from '../../../app/clock/sliced-task.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import type { Run } from '../../../scenario/run.ts';
import { usePage, useRunSummary } from './page.ts';

/** Creates tasks that compute a value from the run in small steps. */
interface TaskSource<T> {
  read(): SlicedTask<T>;
}

/** Runs a task in time slices, and starts a new one from the same source as the run advances. */
class SlicedTaskRunner<T> {
  readonly #player: RunPlayer;
  readonly #source: TaskSource<T>;
  #task: SlicedTask<T> | null = null;
  #run: Run | null = null;
  #count = 0;

  constructor(player: RunPlayer, source: TaskSource<T>) {
    this.#player = player;
    this.#source = source;
  }

  /**
   * Runs the task until it finishes or the slice expires. Returns true if no further slice is
   * needed.
   */
  runSlice(slice: TimeSlice, onResult: (result: T) => void): boolean {
    const task = this.#currentTask();
    slice.start();
    let step = task.next();
    while (!step.done && !slice.isExpired()) step = task.next();
    if (!step.done) return false;
    this.#task = null;
    onResult(step.value);
    // If the playhead moved while the task ran, the result is stale and the task must run again.
    // During playback, leave that to the next summary update.
    return this.#count === this.#player.count() || this.#player.state() === 'playing';
  }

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
  useEffect(() => {
    const slice = new TimeSlice(() => frames.now());
    let cancel = (): void => {};
    const resume = (): void => {
      if (!runner.runSlice(slice, (value) => setResult(() => value)))
        cancel = frames.after(0, resume);
    };
    resume();
    return () => cancel();
  }, [runner, count, interventions]);
  return result;
}
