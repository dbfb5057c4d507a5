import { useMemo } from 'react';
import {
  MAX_SEEDS,
  MULTI_SEED_EXPERIMENT,
  type MultiSeedResult,
  type MultiSeedSetup,
} from '../../../../analysis/experiments/seeds/seed-runs.ts';
import type { ExperimentRunner, ExperimentState } from '../../../../analysis/experiments/study.ts';
import { createTimeSlices } from '../../../../analysis/history/metrics/seed-spread.ts';
import { summarizeLatencies } from '../../../../analysis/history/metrics/seed-summary.ts';
import type { TimeRange } from '../../../../graphics/scene/metrics/range.ts';
import type { MultiSeedResults } from '../../../../graphics/scene/metrics/seeds.ts';
import { formatNumber } from '../../../../text/format.ts';
import { type PageParts, usePage } from '../../hooks/page.ts';
import { useStudy, whenOver } from '../../hooks/use-study.ts';

/** Stops when nobody looks any more, forgets what is of another run, and says when it is ready. */
function keepHonest(
  seeds: ExperimentRunner<MultiSeedSetup, MultiSeedResult, MultiSeedResult>,
  { player, store, announce }: PageParts,
): void {
  store.subscribe(({ tab }) => {
    if (tab !== 'metrics' && seeds.state().isRunning) seeds.stop();
  });
  player.subscribe(() => {
    const { setup, isRunning } = seeds.state();
    if (setup === null || setup.run === player.run()) return;
    seeds.reset();
    if (isRunning) announce('The run changed, so the results for other seeds were discarded.');
  });
  whenOver(seeds, ({ done, error }) => {
    if (done === MAX_SEEDS)
      announce(`${formatNumber(MAX_SEEDS)} seeds have finished. The charts show the results.`);
    if (error !== null) announce(error);
  });
}

interface UsedSeeds {
  readonly state: ExperimentState<MultiSeedSetup, MultiSeedResult>;
  /** What they did, for the charts; null before the first have come. */
  readonly shown: MultiSeedResults | null;
  begin(range: TimeRange): void;
  stop(): void;
  forget(): void;
}

/** What other seeds of the present run did, and how to run them. */
export function useSeeds(): UsedSeeds {
  const page = usePage();
  const [state, seeds] = useStudy(MULTI_SEED_EXPERIMENT, (made) => keepHonest(made, page));
  const { result, setup, done } = state;
  const shown = useMemo(
    () =>
      result && setup && { summary: summarizeLatencies(result.spread, setup.slices), count: done },
    [result, setup, done],
  );
  return {
    state,
    shown,
    begin: ({ fromUs, dataEndUs }) => {
      const slices = createTimeSlices(
        Math.max(0, Math.floor(fromUs)),
        Math.max(1, Math.floor(dataEndUs)),
      );
      seeds.start({ run: page.player.run(), slices });
    },
    stop: () => seeds.stop(),
    forget: () => seeds.reset(),
  };
}
