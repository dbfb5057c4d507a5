/** Prints the tables that compare Aurora with mirrored MySQL in `docs/model.md`. Takes a few minutes. */
import { compareWithMysql, type SystemComparison } from '../../src/scenario/compare/compare.ts';
import { manyPagesRun } from '../../src/scenario/compare/many-pages.testkit.ts';
import { PAPER_LOAD_DEMO } from '../../src/scenario/compare/paper-load.ts';
import { countIosFromMessages } from '../../src/scenario/compare/recount.testkit.ts';
import type { ClusterConfig } from '../../src/sim/aurora/settings/config.ts';
import { millis, seconds } from '../../src/sim/engine/time.ts';

const SEEDS = [1, 2, 3, 4, 5];
const SYSTEMS = ['aurora', 'mysql'] as const;
const TRANSACTIONS = 1_000;

type SystemMetrics = SystemComparison['aurora'];

const formatNumber = (value: number): string =>
  value.toLocaleString('en', { minimumSignificantDigits: 3, maximumSignificantDigits: 3 });

/** Formats the values from all seeds as "mean (min–max)". */
function formatMeanAndRange(values: readonly number[]): string {
  const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
  return `${formatNumber(mean)} (${formatNumber(Math.min(...values))}–${formatNumber(Math.max(...values))})`;
}

function printRow(
  name: string,
  runs: readonly SystemComparison[],
  metric: (metrics: SystemMetrics) => number,
) {
  const cells = SYSTEMS.map((system) => formatMeanAndRange(runs.map((run) => metric(run[system]))));
  console.log(`| ${name} | ${cells.join(' | ')} |`);
}

function compareSteadyLoad(
  perSecond: number,
  untilUs: number,
  changes: Partial<ClusterConfig> = {},
) {
  const { run } = PAPER_LOAD_DEMO;
  const workload = { ...run.scenario.config.workload, perSecond };
  const scenario = { ...run.scenario, config: { ...run.scenario.config, workload, ...changes } };
  return SEEDS.map((seed) => compareWithMysql({ ...run, scenario, seed }, untilUs));
}

/**
 * Compares the two systems on multi-page transactions, once per seed. Throws unless every
 * transaction commits and an independent count from the messages finds the same number of I/Os.
 */
function compareMultiPageLoad(load: { readonly sessions?: number; readonly everyMs?: number }) {
  return SEEDS.map((seed) => {
    const run = manyPagesRun({ ...load, seed, transactions: TRANSACTIONS });
    const compared = compareWithMysql(run, run.scenario.lengthUs);
    const recounted = countIosFromMessages(run, run.scenario.lengthUs);
    for (const system of SYSTEMS) {
      const [first, second] = [compared[system], recounted[system]];
      const isComplete = [first, second].every((each) => each.transactions === TRANSACTIONS);
      if (!isComplete || first.ios !== second.ios)
        throw new Error(`${system}, seed ${seed}: ${JSON.stringify([first, second])}`);
    }
    return compared;
  });
}

const ios = (metrics: SystemMetrics): number => metrics.iosPerTransaction;
const bytes = (metrics: SystemMetrics): number => metrics.bytesPerTransaction;
const p50 = (metrics: SystemMetrics): number => metrics.commitUs.p50 / 1_000;
const p99 = (metrics: SystemMetrics): number => metrics.commitUs.p99 / 1_000;

console.log('| I/Os per four-page transaction | Aurora | MySQL |');
printRow('4 transactions at once, every 120 ms', compareMultiPageLoad({}), ios);
printRow('4 at once, every 30 ms', compareMultiPageLoad({ everyMs: 30 }), ios);
printRow('1 at a time, every 30 ms', compareMultiPageLoad({ sessions: 1, everyMs: 30 }), ios);

console.log('\n| One row per transaction | Aurora | MySQL |');
const lightLoad = compareSteadyLoad(100, seconds(20));
printRow('Median commit at 100 per second, ms', lightLoad, p50);
printRow('p99, ms', lightLoad, p99);
const slowDisks = compareSteadyLoad(100, seconds(20), { tailPpm: 10_000, tailUs: millis(20) });
printRow('p99 when 1% of disk I/Os take 20 ms longer, ms', slowDisks, p99);
printRow('Bytes per transaction at 100 per second', lightLoad, bytes);
printRow('I/Os per transaction at 100 per second', lightLoad, ios);
printRow('at 2,000 per second', compareSteadyLoad(2_000, seconds(1)), ios);
const paperLoad = compareSteadyLoad(
  PAPER_LOAD_DEMO.run.scenario.config.workload.perSecond,
  seconds(1),
);
printRow('at 15,210 per second', paperLoad, ios);
printRow('Commits in one second, of 15,210 offered', paperLoad, (metrics) => metrics.transactions);
