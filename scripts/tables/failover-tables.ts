/** Prints the table of "Crash during a burst" in `docs/model.md`. */
import { extent, median, range } from 'd3-array';
import { crashAtBacklogPeak } from '../../src/scenario/compare/backlog-peak.ts';
import {
  countBurstCommits,
  homeRunWith,
  measureOutage,
} from '../../src/scenario/compare/burst.testkit.ts';
import { LOG_SIZES_MB } from '../../src/scenario/compare/burst.ts';
import { createComparedTimeline } from '../../src/scenario/compare/fair-faults.ts';
import { endOfInstant, millis, seconds } from '../../src/sim/engine/time.ts';
import { DEFAULT_LOG_MB } from '../../src/sim/mysql/config.ts';

const SEEDS = range(1, 21);
/** The kill comes 0.2 to 0.35 s after a heartbeat. */
const BURST_AT_US = millis(850);

function formatSpread(values: readonly number[], digits: number): string {
  const [middle, min, max] = [median(values), ...extent(values)].map((each) =>
    each?.toFixed(digits),
  );
  return min === max ? `${middle}` : `${middle} (${min}–${max})`;
}

function printRow(name: string, database: 'aurora' | 'mysql', logMb: number, isIdle = false): void {
  const at = endOfInstant(BURST_AT_US);
  const outages = SEEDS.map((seed) => {
    const mysql = createComparedTimeline(homeRunWith([], seed));
    mysql.seek(at);
    const interventions = crashAtBacklogPeak(mysql.kernel, at, logMb).slice(isIdle ? 1 : 0);
    return measureOutage(database, homeRunWith(interventions, seed));
  });
  const countCommits = (seed: number) => countBurstCommits(database, BURST_AT_US, logMb, seed);
  const cells = [
    isIdle ? '' : formatSpread(SEEDS.map(countCommits), 0),
    formatSpread(
      outages.map(({ records }) => records),
      0,
    ),
    database === 'aurora'
      ? 'Nothing to replay'
      : formatSpread(
          outages.map(({ recoveryUs }) => recoveryUs / millis(1)),
          0,
        ),
    formatSpread(
      outages.map(({ outageUs }) => outageUs / seconds(1)),
      1,
    ),
  ];
  console.log(`| ${[name, ...cells].join(' | ')} |`);
}

printRow('Aurora', 'aurora', DEFAULT_LOG_MB);
for (const logMb of LOG_SIZES_MB) printRow(`MySQL, ${logMb} MB log`, 'mysql', logMb);
printRow('MySQL, no burst', 'mysql', DEFAULT_LOG_MB, true);
