import { useSyncExternalStore } from 'react';
import type { Experiment } from '../../../analysis/lab/experiment.ts';
import { ExperimentRunner, type ExperimentState } from '../../../analysis/lab/experiment-runner.ts';
import { browserWorkerThreads } from '../../../app/lab/threads.ts';
import type { ReadonlyPlayer } from '../../../app/run/run-player.ts';
import { memoize } from '../../../base/memoize.ts';
import { usePage } from '../../kit/hooks/page.ts';

/** An experiment's chart and table share one runner, which must survive when either unmounts. */
const runnersOf = memoize((_player: ReadonlyPlayer) => new Map<string, unknown>());

export function useExperimentRunner<S, B, R>(
  experiment: Experiment<S, B, R>,
  onCreate?: (runner: ExperimentRunner<S, B, R>) => void,
): readonly [state: ExperimentState<S, R>, runner: ExperimentRunner<S, B, R>] {
  const runners = runnersOf(usePage().player);
  let runner = runners.get(experiment.id) as ExperimentRunner<S, B, R> | undefined;
  if (runner === undefined) {
    runner = new ExperimentRunner(experiment, browserWorkerThreads());
    runners.set(experiment.id, runner);
    onCreate?.(runner);
  }
  return [useSyncExternalStore(runner.subscribe, runner.state), runner];
}

/** Calls `callback` each time the experiment finishes or is stopped. */
export function onExperimentEnd<S, B, R>(
  runner: ExperimentRunner<S, B, R>,
  callback: (state: ExperimentState<S, R>) => void,
): void {
  let wasRunning = false;
  runner.subscribe(() => {
    const state = runner.state();
    const hasEnded = wasRunning && !state.isRunning;
    wasRunning = state.isRunning;
    if (hasEnded) callback(state);
  });
}
