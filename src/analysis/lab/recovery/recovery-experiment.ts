/**
 * Compares the crash recovery time of Aurora and mirrored MySQL (SIGMOD'17 §4.3). MySQL replays its
 * redo log from the last checkpoint, whereas Aurora replays nothing, because its storage nodes
 * apply redo continuously. This file defines the sweep and its report. `recovery-run.ts` simulates
 * one crash on each system, and `checks/recovery-time.ts` calculates the expected times.
 */
import { BYTES_PER_MB, REPLAY_BYTES_PER_SECOND } from '../../../sim/mysql/config.ts';
import { PUBLISHED_FAILOVER_TEXT } from '../../../text/failover-time.ts';
import { formatNumber } from '../../../text/format.ts';
import { estimateAuroraRecoveryUs, estimateMysqlRecoveryUs } from '../checks/recovery-time.ts';
import {
  type Curve,
  type CurvesReport,
  crossCheckCurves,
  curveEndpoints,
  mean,
  summarizeSeeds,
} from '../curves/curves-report.ts';
import { defineSweep, type PointMeasurements, type SweepParams } from '../curves/sweep.ts';
import {
  type CrashSetup,
  measureAuroraRecovery,
  measureMysqlRecovery,
  RECORD_MB,
  type RecoveryMeasurement,
  WRITES_PER_SECOND,
} from './recovery-run.ts';

const CHOICES = {
  over: ['log', 'volume'],
  nodes: ['300', '12'],
  seeds: ['3', '1', '10', '30'],
} as const;
type RecoveryParams = SweepParams<typeof CHOICES>;

/**
 * The points of the two sweeps. A sweep varies either the transaction count or the group count, and
 * holds the other at its first value.
 */
const TRANSACTION_COUNTS = [100, 1_000, 2_000, 4_000] as const;
const GROUP_COUNTS = [4, 100, 200, 400] as const;

const SYSTEM_LABELS = { aurora: 'Aurora', mysql: 'Mirrored MySQL' } as const;
type System = keyof typeof SYSTEM_LABELS;
type RecoveryPoints = readonly PointMeasurements<Readonly<Record<System, RecoveryMeasurement>>>[];

const crashSetupAt = ({ over, nodes }: RecoveryParams, x: number): Omit<CrashSetup, 'seed'> => ({
  groups: over === 'volume' ? x : GROUP_COUNTS[0],
  transactions: over === 'log' ? x : TRANSACTION_COUNTS[0],
  hostsPerZone: Number(nodes) / 3,
});

const buildCurve = (system: System, params: RecoveryParams, points: RecoveryPoints): Curve => ({
  name: SYSTEM_LABELS[system],
  points: points.map(({ x, runs }) => {
    const { groups, hostsPerZone, transactions } = crashSetupAt(params, x);
    const formatMean = (field: keyof RecoveryMeasurement): string =>
      formatNumber(Math.round(mean(runs.map((run) => run[system][field]))));
    const calculatedUs =
      system === 'aurora'
        ? estimateAuroraRecoveryUs(groups, hostsPerZone)
        : estimateMysqlRecoveryUs(transactions);
    return {
      x,
      ...summarizeSeeds(runs.map((run) => run[system].tookUs / 1_000)),
      calculated: Math.round(calculatedUs) / 1_000,
      published: null,
      why: `${formatMean('records')} redo records replayed, ${formatMean('pages')} pages read`,
    };
  }),
});

/** Only MySQL's times are scaled up to a real database's, so the answer compares their growth. */
function describeGrowth(curve: Curve): string {
  const [first, last] = curveEndpoints(curve);
  return `${formatNumber(last.simulated / first.simulated, { minimumSignificantDigits: 2, maximumSignificantDigits: 2 })} times as long`;
}

const BASIS_TEXT = {
  log: `The writer crashes at ${WRITES_PER_SECOND} writes per second, on a volume of ${GROUP_COUNTS[0]} protection groups. MySQL’s checkpoints are disabled, so it replays the whole redo log.`,
  volume: `The writer crashes after ${TRANSACTION_COUNTS[0]} writes. In this model, recovery reads undo pages from every protection group: Aurora from many storage nodes, MySQL from one volume.`,
};
const CAVEATS_TEXT = `A record stands for ${formatNumber(RECORD_MB, { maximumSignificantDigits: 2 })} MB of redo, which MySQL replays at ${REPLAY_BYTES_PER_SECOND / BYTES_PER_MB} MB per second. That rate is an estimate, and only MySQL’s recovery is scaled up like this, so compare the shapes of the curves, not the times. Failure detection, the restart and DNS are not included. Aurora’s published recovery time is generally under 10 s (SIGMOD’17 §4.3). ${PUBLISHED_FAILOVER_TEXT}`;
const CALCULATION_TEXT =
  'The calculation adds up single hops for Aurora: six round trips that each wait for the slowest response. It ignores that Aurora retries a slow read on a second segment, which helps when there are few storage nodes. For MySQL, it divides the log’s size by the replay rate.';
/** The tolerance is wide because the mean of only a few seeds is noisy. */
const TOLERANCE_PERCENT = 30;

function buildReport(params: RecoveryParams, points: RecoveryPoints): CurvesReport {
  const aurora = buildCurve('aurora', params, points);
  const mysql = buildCurve('mysql', params, points);
  const [first, last] = curveEndpoints(aurora);
  return {
    answer: `With ${last.x / first.x} times the ${params.over}, mirrored MySQL’s recovery takes ${describeGrowth(mysql)}. Aurora has nothing to replay, and takes ${describeGrowth(aurora)}.`,
    kind: 'simulated',
    basis: `${BASIS_TEXT[params.over]} ${CAVEATS_TEXT}`,
    check: crossCheckCurves([aurora, mysql], CALCULATION_TEXT, TOLERANCE_PERCENT),
    xUnit: params.over === 'log' ? 'writes in the log' : 'groups of 10 GB',
    yUnit: 'ms until open',
    xLabel: params.over === 'log' ? 'writes in the redo log' : 'protection groups',
    yLabel: 'ms to recover',
    scale: 'linear',
    curves: [aurora, mysql],
  };
}

/**
 * Measures how long the writer takes to reopen after a crash, as the redo log or the volume grows.
 */
export const RECOVERY_EXPERIMENT = defineSweep({
  id: 'recovery',
  choices: CHOICES,
  points: ({ over }) => (over === 'log' ? TRANSACTION_COUNTS : GROUP_COUNTS),
  measure: (params, x, seed) => {
    const crash = { ...crashSetupAt(params, x), seed };
    return { aurora: measureAuroraRecovery(crash), mysql: measureMysqlRecovery(crash) };
  },
  report: buildReport,
});
