import { formatNumber } from '../../../text/format.ts';
import { auroraRecoveryUs, mysqlRecoveryUs } from '../checks/recovery-time.ts';
import {
  averageOf,
  type Curve,
  type CurvesReport,
  checkOfCurves,
  endsOf,
  overSeeds,
  threeDigits,
} from '../curves/curves-report.ts';
import { type AtPoint, type SweepParams, sweepOf } from '../curves/sweep.ts';
import {
  auroraRecovery,
  type Crash,
  mysqlRecovery,
  type Recovered,
  WRITES_PER_SECOND,
} from './recovery-run.ts';

const CHOICES = {
  over: ['log', 'volume'],
  nodes: ['300', '12'],
  seeds: ['3', '1', '10', '30'],
} as const;
type RecoveryParams = SweepParams<typeof CHOICES>;

/** While one grows, the other stays at its first. */
const TRANSACTIONS = [100, 1_000, 2_000, 4_000] as const;
const GROUPS = [4, 100, 200, 400] as const;

const NAMES = { aurora: 'Aurora', mysql: 'Mirrored MySQL' } as const;
type System = keyof typeof NAMES;
type Points = readonly AtPoint<Readonly<Record<System, Recovered>>>[];

const crashAt = ({ over, nodes }: RecoveryParams, x: number): Omit<Crash, 'seed'> => ({
  groups: over === 'volume' ? x : GROUPS[0],
  transactions: over === 'log' ? x : TRANSACTIONS[0],
  hostsPerZone: Number(nodes) / 3,
});

const curveOf = (system: System, params: RecoveryParams, points: Points): Curve => ({
  name: NAMES[system],
  points: points.map(({ x, runs }) => {
    const { groups, hostsPerZone, transactions } = crashAt(params, x);
    const counted = (what: keyof Recovered): string =>
      formatNumber(Math.round(averageOf(runs.map((run) => run[system][what]))));
    const calculatedUs =
      system === 'aurora'
        ? auroraRecoveryUs(groups, hostsPerZone)
        : mysqlRecoveryUs(groups, transactions);
    return {
      x,
      ...overSeeds(runs.map((run) => run[system].tookUs / 1_000)),
      calculated: Math.round(calculatedUs) / 1_000,
      published: null,
      why: `${counted('records')} redo records replayed, ${counted('pages')} pages read`,
    };
  }),
});

function courseText(curve: Curve): string {
  const [first, last] = endsOf(curve);
  return `from ${threeDigits(first.simulated)} to ${threeDigits(last.simulated)} ms`;
}

const BASIS = {
  log: `The writer crashes at ${WRITES_PER_SECOND} writes per second, on a volume of ${GROUPS[0]} protection groups. MySQL’s checkpoints are disabled, so it replays the whole redo log.`,
  volume: `The writer crashes after ${TRANSACTIONS[0]} writes. In this model, recovery reads undo pages from every protection group: Aurora from many storage nodes, MySQL from one volume.`,
};
const NOT_COUNTED =
  'The time per hop and per replayed record is an estimate, so compare the shapes of the curves, not the milliseconds. Failure detection and restart time are not included. The published recovery time is generally under 10 s (SIGMOD’17 §4.3).';
const CALCULATED =
  'The calculation adds up single hops: for Aurora, six round trips that each wait for the slowest response; for MySQL, every redo record and page. It ignores that Aurora retries a slow read on a second segment, which helps when there are few storage nodes.';
/** A few seeds may all be lucky. */
const ALLOWED_PERCENT = 30;

function report(params: RecoveryParams, points: Points): CurvesReport {
  const [aurora, mysql] = [curveOf('aurora', params, points), curveOf('mysql', params, points)];
  const [first, last] = endsOf(aurora);
  return {
    answer: `With ${last.x / first.x} times the ${params.over}, Aurora’s recovery time goes ${courseText(aurora)}, and mirrored MySQL’s ${courseText(mysql)}.`,
    kind: 'simulated',
    basis: `${BASIS[params.over]} ${NOT_COUNTED}`,
    check: checkOfCurves([aurora, mysql], CALCULATED, ALLOWED_PERCENT),
    xUnit: params.over === 'log' ? 'writes in the log' : 'groups of 10 GB',
    yUnit: 'ms until open',
    xLabel: params.over === 'log' ? 'writes in the redo log' : 'protection groups',
    yLabel: 'ms to recover',
    scale: 'linear',
    curves: [aurora, mysql],
  };
}

/** How long a writer takes to open again after a crash, as the log or the volume grows. */
export const RECOVERY_EXPERIMENT = sweepOf({
  id: 'recovery',
  choices: CHOICES,
  points: ({ over }) => (over === 'log' ? TRANSACTIONS : GROUPS),
  measure: (params, x, seed) => {
    const crash = { ...crashAt(params, x), seed };
    return { aurora: auroraRecovery(crash), mysql: mysqlRecovery(crash) };
  },
  report,
});
