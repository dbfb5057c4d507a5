import type { CommitHistories } from '../../../../analysis/compare/commit-pairs.ts';
import { commitStatsAt, lastRecoveriesAt } from '../../../../analysis/compare/commit-stats.ts';
import { NO_REPLAY } from '../../../../analysis/failover/phases.ts';
import type { ComparedSystem } from '../../../../graphics/scene/compare/race.ts';
import { ioComparisonCaveats, OFFERED_LOAD_CAVEAT } from '../../../../scenario/compare/caveats.ts';
import { PUBLISHED_IO_RESULTS } from '../../../../scenario/compare/compare.ts';
import { PAPER_LOAD_DEMO } from '../../../../scenario/compare/paper-load.ts';
import { findPresetRun } from '../../../../scenario/preset-run.ts';
import { engineHasRule } from '../../../../sim/aurora/settings/engine-version.ts';
import { formatNumber, formatThreeDigits } from '../../../../text/format.ts';
import { formatLatency } from '../../../../text/time.ts';
import { Button } from '../../../kit/button.tsx';
import { useCommand, usePage, useRunSummary } from '../../../kit/hooks/page.ts';
import { ButtonGroup, PanelNote } from '../frame/panel.tsx';
import { formatOrDash, SideBySideTable } from './compare-stats.tsx';

export function PublishedResults({ getCommits }: { getCommits(): CommitHistories }) {
  const { player } = usePage().app;
  const costCommand = useCommand('bill');
  const nowUs = useRunSummary((summary) => summary.shownUs);
  const commits = getCommits();
  const stats = commitStatsAt(commits, nowUs);
  const recoveries = lastRecoveriesAt(player.landmarks(), commits.mysql, stats.mysql.toUs);
  const { id, config } = player.run().scenario;
  // Offer the two demos in sequence: higher load lowers Aurora's I/Os per commit, and a larger data
  // set raises MySQL's.
  const isPaperLoad = id === PAPER_LOAD_DEMO.run.scenario.id;
  const otherLoad = isPaperLoad ? findPresetRun('many-pages') : PAPER_LOAD_DEMO;
  const { putIn, left } = ioComparisonCaveats(config.engine);
  const isCalibrated = engineHasRule(config.engine, 'groups share one batch sender');
  const formatIos = (side: ComparedSystem, ios: number | null): string =>
    formatOrDash(
      ios,
      (value) => `${formatThreeDigits(value)}${side === 'aurora' && isCalibrated ? '*' : ''}`,
    );
  return (
    <>
      <SideBySideTable
        name="Published and simulated"
        rows={[
          [
            'I/Os per commit, published',
            (side) => String(PUBLISHED_IO_RESULTS[side].iosPerTransaction),
          ],
          ['I/Os per commit, simulated', (side) => formatIos(side, stats[side].ios)],
          ['Disk writes per commit, all copies', (side) => formatIos(side, stats[side].storedIos)],
          [
            'Last replay, simulated',
            (side) =>
              formatOrDash(recoveries[side], side === 'aurora' ? () => NO_REPLAY : formatLatency),
          ],
        ]}
      />
      <PanelNote>
        {isCalibrated ? '* ' : ''}
        {putIn} {left}
      </PanelNote>
      {id === 'many-pages' ? (
        <PanelNote>
          This short run is not a general result. Aurora needs fewer I/Os here because four
          transactions share each batch. Sent individually at the same rate, they need more I/Os
          than on MySQL.
        </PanelNote>
      ) : null}
      <PanelNote>
        Recovery is only the last step of a failover. The paper reports that Aurora’s generally
        takes under 10&nbsp;s (§4.3).
      </PanelNote>
      <PanelNote>{OFFERED_LOAD_CAVEAT}</PanelNote>
      <ButtonGroup name="Other loads">
        {otherLoad ? (
          <Button onClick={() => player.replaceRun(otherLoad.run, otherLoad.at)}>
            {isPaperLoad ? 'Run a load with many pages' : 'Run the paper’s load'}
          </Button>
        ) : null}
        <Button onClick={() => void costCommand.run()}>{costCommand.title()}</Button>
      </ButtonGroup>
      <PanelNote>
        {`Published (${PUBLISHED_IO_RESULTS.source}): in 30\u00a0minutes of write-only SysBench on 100\u00a0GB, Aurora committed ${formatNumber(PUBLISHED_IO_RESULTS.aurora.transactions)} transactions and MySQL ${formatNumber(PUBLISHED_IO_RESULTS.mysql.transactions)}. I/Os are counted at the database instance, so they include all six of Aurora’s copies but not MySQL’s mirrors or standby.`}
      </PanelNote>
    </>
  );
}
