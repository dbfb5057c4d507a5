import { createHomeRun, HOME_START_POSITION } from '../../../scenario/home-run.ts';
import type { Run } from '../../../scenario/run.ts';
import { deriveClusterModel } from '../cluster-model.ts';
import type { ClusterOptions } from '../options.ts';
import { RunSource } from '../run-source.testkit.ts';

const LIVE: ClusterOptions = { show: ['replica activity', 'read load'] };

export const openRun = (run: Run = createHomeRun()): RunSource =>
  new RunSource(run).to(HOME_START_POSITION.timeUs);

export const modelOf = (run: RunSource, options = LIVE) =>
  deriveClusterModel(run.source(), options);

/** Takes the picture's offer `count` times, and waits only briefly for each launch. */
export function addReplicas(run: RunSource, count = 1): RunSource {
  for (let left = count; left > 0; left--) {
    const act = modelOf(run).replicaOffer?.action.act;
    if (act?.op !== 'add-instance') throw new Error('The picture offers no replica.');
    run.act({ ...act, launchUs: 1_000 }).after(5_000);
  }
  return run;
}
