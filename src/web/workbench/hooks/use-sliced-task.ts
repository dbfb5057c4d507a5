import { useEffect, useState } from 'react';
import { type SlicedTask, TimeSlice } from '../../../app/clock/sliced-task.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import type { Run } from '../../../scenario/run.ts';
import { usePage, useRunSummary } from './page.ts';

/** Somebody who looks something up in the run, a little at a time. */
interface TaskSource<T> {
  read(): SlicedTask<T>;
}

/** Asks the same thing of one moment after another. */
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

  /** Goes on until the slice is used up. True when there is nothing newer to find out. */
  runSlice(slice: TimeSlice, onResult: (result: T) => void): boolean {
    const task = this.#currentTask();
    slice.start();
    let step = task.next();
    while (!step.done && !slice.isExpired()) step = task.next();
    if (!step.done) return false;
    this.#task = null;
    onResult(step.value);
    // While time runs, the next summary asks again.
    return this.#count === this.#player.count() || this.#player.state() === 'playing';
  }

  /** What was begun a moment ago is finished first: while time runs, nothing would ever be otherwise. */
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

/** What somebody finds out of the present moment, or has of the one before; null at first. Always ask the same. */
export function useTimeSlicedTask<T>(source: TaskSource<T>): T | null {
  const { player, frames } = usePage();
  const count = useRunSummary((summary) => summary.count);
  const interventions = useRunSummary((summary) => summary.interventions);
  const [result, setResult] = useState<T | null>(null);
  const [runner] = useState(() => new SlicedTaskRunner(player, source));
  // biome-ignore lint/correctness/useExhaustiveDependencies: it asks again whenever the run has moved.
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
