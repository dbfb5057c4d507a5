import type { ComparedSystem } from '../../../../graphics/scene/compare/moment.ts';
import type { CommitHistories } from '../../../../graphics/scene/compare/pairs.ts';
import { commitStatsAt } from '../../../../graphics/scene/compare/scores.ts';
import { formatLatency, formatThreeDigits } from '../../../../graphics/scene/metrics/axis-words.ts';
import { PUBLISHED_IO_RESULTS } from '../../../../scenario/comparison/compare.ts';
import {
  ioComparisonCaveats,
  OFFERED_LOAD_CAVEAT,
} from '../../../../scenario/comparison/explained.ts';
import { PAPER_LOAD_DEMO } from '../../../../scenario/comparison/paper-load.ts';
import { findPresetRun } from '../../../../scenario/openings.ts';
import { engineHasRule } from '../../../../sim/aurora/settings/engine-version.ts';
import { formatNumber } from '../../../../text/format.ts';
import { useCommand, usePage, useSummary } from '../../hooks/page.ts';
import { Button } from '../../kit/button.tsx';
import { Buttons, Note } from '../frame/panel.tsx';
import { Sides, some } from './numbers.tsx';

/** The paper's own measurement beside the simulated one, what is calibrated, and why they differ. */
export function Published({ both }: { both(): CommitHistories }) {
  const { player } = usePage();
  const cost = useCommand('bill');
  const scores = commitStatsAt(
    both(),
    useSummary((summary) => summary.shownUs),
  );
  const { id, config } = player.run().scenario;
  // Load brings Aurora's figure down, and size MySQL's up: one after the other.
  const isLoaded = id === PAPER_LOAD_DEMO.run.scenario.id;
  const shows = isLoaded ? findPresetRun('many-pages') : PAPER_LOAD_DEMO;
  const { putIn, left } = ioComparisonCaveats(config.engine);
  const isCalibrated = engineHasRule(config.engine, 'one sender');
  const iosText = (side: ComparedSystem, ios: number | null): string =>
    some(
      ios,
      (value) => `${formatThreeDigits(value)}${side === 'aurora' && isCalibrated ? '*' : ''}`,
    );
  return (
    <>
      <Sides
        name="Published and simulated"
        rows={[
          [
            'I/Os per commit, published',
            (side) => String(PUBLISHED_IO_RESULTS[side].iosPerTransaction),
          ],
          ['I/Os per commit, simulated', (side) => iosText(side, scores[side].ios)],
          ['Disk writes per commit, all copies', (side) => iosText(side, scores[side].storedIos)],
          ['Last recovery time, simulated', (side) => some(scores[side].recoveryUs, formatLatency)],
        ]}
      />
      <Note>
        {isCalibrated ? '* ' : ''}
        {putIn} {left}
      </Note>
      {id === 'many-pages' ? (
        <Note>
          This short run is not a general result. Aurora needs fewer I/Os here because four
          transactions share each batch. Sent individually at the same rate, they need more I/Os
          than on MySQL.
        </Note>
      ) : null}
      <Note>{OFFERED_LOAD_CAVEAT}</Note>
      <Buttons name="Other loads">
        {shows ? (
          <Button onClick={() => player.replaceRun(shows.run, shows.at)}>
            {isLoaded ? 'Run a load with many pages' : 'Run the paper’s load'}
          </Button>
        ) : null}
        <Button onClick={() => void cost.run()}>{cost.title()}</Button>
      </Buttons>
      <Note>
        {`Published (${PUBLISHED_IO_RESULTS.source}): in 30\u00a0minutes of write-only SysBench on 100\u00a0GB, Aurora committed ${formatNumber(PUBLISHED_IO_RESULTS.aurora.transactions)} transactions and MySQL ${formatNumber(PUBLISHED_IO_RESULTS.mysql.transactions)}. I/Os are counted at the database instance, so they include all six of Aurora’s copies but not MySQL’s mirrors or standby.`}
      </Note>
    </>
  );
}
