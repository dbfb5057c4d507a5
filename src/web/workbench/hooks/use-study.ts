import { useSyncExternalStore } from 'react';
import type { Experiment } from '../../../analysis/experiments/experiment.ts';
import { ExperimentRunner, type ExperimentState } from '../../../analysis/experiments/study.ts';
import { browserWorkerThreads } from '../../../app/experiments/threads.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import { usePage } from './page.ts';

/** Picture and table show the same study, and it outlives either. */
const runnersByPlayer = new WeakMap<RunPlayer, Map<string, unknown>>();

/** The page's study of an experiment. `made` is called with each new one. */
export function useStudy<S, B, R>(
  experiment: Experiment<S, B, R>,
  made?: (study: ExperimentRunner<S, B, R>) => void,
): readonly [state: ExperimentState<S, R>, study: ExperimentRunner<S, B, R>] {
  const { player } = usePage();
  const studies = runnersByPlayer.get(player) ?? new Map<string, unknown>();
  runnersByPlayer.set(player, studies);
  let study = studies.get(experiment.id) as ExperimentRunner<S, B, R> | undefined;
  if (study === undefined) {
    study = new ExperimentRunner(experiment, browserWorkerThreads());
    studies.set(experiment.id, study);
    made?.(study);
  }
  return [useSyncExternalStore(study.subscribe, study.state), study];
}

/** Calls back each time that a study has come to its end, or was stopped. */
export function whenOver<S, B, R>(
  study: ExperimentRunner<S, B, R>,
  then: (state: ExperimentState<S, R>) => void,
): void {
  let wasRunning = false;
  study.subscribe(() => {
    const state = study.state();
    const isOver = wasRunning && !state.isRunning;
    wasRunning = state.isRunning;
    if (isOver) then(state);
  });
}
