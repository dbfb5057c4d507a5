import { useEffect, useState } from 'react';
import { type SlicedTask, TimeSlice } from '../../../app/clock/errand.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import type { Run } from '../../../scenario/run.ts';
import { usePage, useSummary } from './page.ts';

/** Somebody who looks something up in the run, a little at a time. */
interface Knowing<T> {
  read(): SlicedTask<T>;
}

/** Asks the same thing of one moment after another. */
class Inquiry<T> {
  readonly #player: RunPlayer;
  readonly #knowing: Knowing<T>;
  #task: SlicedTask<T> | null = null;
  #run: Run | null = null;
  #count = 0;

  constructor(player: RunPlayer, knowing: Knowing<T>) {
    this.#player = player;
    this.#knowing = knowing;
  }

  /** Goes on until the slice is used up. True when there is nothing newer to find out. */
  goOn(slice: TimeSlice, onResult: (found: T) => void): boolean {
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
      this.#task = this.#knowing.read();
      this.#count = this.#player.count();
      this.#run = run;
    }
    return this.#task;
  }
}

/** What somebody finds out of the present moment, or has of the one before; null at first. Always ask the same. */
export function useTimeSlicedTask<T>(knowing: Knowing<T>): T | null {
  const { player, frames } = usePage();
  const count = useSummary((summary) => summary.count);
  const interventions = useSummary((summary) => summary.interventions);
  const [found, setFound] = useState<T | null>(null);
  const [inquiry] = useState(() => new Inquiry(player, knowing));
  // biome-ignore lint/correctness/useExhaustiveDependencies: it asks again whenever the run has moved.
  useEffect(() => {
    const slice = new TimeSlice(() => frames.now());
    let cancel = (): void => {};
    const goOn = (): void => {
      if (!inquiry.goOn(slice, (value) => setFound(() => value))) cancel = frames.after(0, goOn);
    };
    goOn();
    return () => cancel();
  }, [inquiry, count, interventions]);
  return found;
}
