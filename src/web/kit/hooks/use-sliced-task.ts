import { useEffect, useState } from 'react';
import { runInSlices, type SlicedTask } from '../../../app/clock/sliced-task.ts';
import type { Run } from '../../../scenario/run.ts';
import { stopAll } from '../stop-all.ts';
import { type PageServices, usePage, useRunSummary } from './page.ts';

/** Creates tasks that compute a value from the run in small steps. */
interface TaskSource<T> {
  read(): SlicedTask<T>;
}

/**
 * Runs a task in time slices, and starts a new one from the same source as the run advances. The
 * returned function runs tasks until a result is current, and returns a function that suspends them.
 */
function createRunner<T>({ player, frames }: PageServices, source: TaskSource<T>) {
  let started: { task: SlicedTask<T>; run: Run; count: number } | null = null;
  // The run can change between two slices. Moving the playhead does not restart a task, because the
  // task would then never finish during playback.
  const next = () => {
    if (started?.run !== player.run())
      started = { task: source.read(), run: player.run(), count: player.count() };
    return started.task.next();
  };
  return function resume(onResult: (result: T) => void): () => void {
    let cancelNext = (): void => {};
    const cancel = runInSlices(frames, { next }, (result) => {
      const count = started?.count;
      started = null;
      onResult(result);
      // If the playhead moved while the task ran, the result is stale and the task must run again.
      // During playback, leave that to the next summary update.
      if (count !== player.count() && player.state() !== 'playing') cancelNext = resume(onResult);
    });
    return stopAll([cancel, () => cancelNext()]);
  };
}

/**
 * Runs a task in time slices whenever the run advances. Returns the latest result, which may be
 * slightly stale, or null until the first is ready. Only the `source` passed on the first render is
 * used.
 */
export function useTimeSlicedTask<T>(source: TaskSource<T>): T | null {
  const page = usePage();
  const count = useRunSummary((summary) => summary.count);
  const interventions = useRunSummary((summary) => summary.interventions);
  const [result, setResult] = useState<T | null>(null);
  const [resume] = useState(() => createRunner(page, source));
  // biome-ignore lint/correctness/useExhaustiveDependencies: `count` and `interventions` rerun the task when the run changes.
  useEffect(() => resume((value) => setResult(() => value)), [resume, count, interventions]);
  return result;
}
