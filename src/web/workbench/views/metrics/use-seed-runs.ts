import { useMemo } from 'react';
import type {
  ExperimentRunner,
  ExperimentState,
} from '../../../../analysis/experiments/experiment-runner.ts';
import {
  MAX_SEEDS,
  MULTI_SEED_EXPERIMENT,
  type MultiSeedResult,
  type MultiSeedSetup,
} from '../../../../analysis/experiments/seeds/seed-runs.ts';
import { createTimeSlices } from '../../../../analysis/history/metrics/latency-histograms.ts';
import { summarizeLatencies } from '../../../../analysis/history/metrics/latency-summary.ts';
import type { MultiSeedResults } from '../../../../graphics/scene/metrics/seeds.ts';
import type { TimeRange } from '../../../../graphics/scene/metrics/time-range.ts';
import { formatNumber } from '../../../../text/format.ts';
import { type PageServices, usePage } from '../../hooks/page.ts';
import { onExperimentEnd, useExperimentRunner } from '../../hooks/use-experiment-runner.ts';

/** Stops when nobody looks any more, forgets what is of another run, and says when it is ready. */
function superviseSeedRuns(
  study: ExperimentRunner<MultiSeedSetup, MultiSeedResult, MultiSeedResult>,
  { player, store, announce }: PageServices,
): void {
  store.subscribe(({ tab }) => {
    if (tab !== 'metrics' && study.state().isRunning) study.stop();
  });
  player.subscribe(() => {
    const { setup, isRunning } = study.state();
    if (setup === null || setup.run === player.run()) return;
    study.reset();
    if (isRunning) announce('The run changed, so the results for other seeds were discarded.');
  });
  onExperimentEnd(study, ({ framesDone, error }) => {
    if (framesDone === MAX_SEEDS)
      announce(`${formatNumber(MAX_SEEDS)} seeds have finished. The charts show the results.`);
    if (error !== null) announce(error);
  });
}

interface SeedRunsState {
  readonly state: ExperimentState<MultiSeedSetup, MultiSeedResult>;
  /** What they did, for the charts; null before the first have come. */
  readonly overlay: MultiSeedResults | null;
  start(range: TimeRange): void;
  stop(): void;
  clear(): void;
}

/** What other seeds of the present run did, and how to run them. */
export function useSeedRuns(): SeedRunsState {
  const page = usePage();
  const [state, study] = useExperimentRunner(MULTI_SEED_EXPERIMENT, (created) =>
    superviseSeedRuns(created, page),
  );
  const { result, setup, framesDone } = state;
  const overlay = useMemo(
    () =>
      result &&
      setup && { summary: summarizeLatencies(result.spread, setup.slices), count: framesDone },
    [result, setup, framesDone],
  );
  return {
    state,
    overlay,
    start: ({ fromUs, dataEndUs }) => {
      const slices = createTimeSlices(
        Math.max(0, Math.floor(fromUs)),
        Math.max(1, Math.floor(dataEndUs)),
      );
      study.start({ run: page.player.run(), slices });
    },
    stop: () => study.stop(),
    clear: () => study.reset(),
  };
}
