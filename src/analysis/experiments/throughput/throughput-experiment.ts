import { LARGEST_INSTANCE, throughputBounds } from '../checks/throughput-bounds.ts';
import {
  averageOf,
  type Curve,
  type CurvesReport,
  checkOfCurves,
  endsOf,
  overSeeds,
  type PublishedFigure,
  threeDigits,
} from '../curves/curves-report.ts';
import { type AtPoint, type SweepParams, sweepOf } from '../curves/sweep.ts';
import { measureThroughput, type Throughput, type ThroughputSetup } from './throughput-run.ts';

const CHOICES = {
  over: ['size', 'connections'],
  load: ['writes', 'reads'],
  /** While the size grows. */
  connections: ['500', '50', '5000'],
  /** A run is thousands of statements: seeds hardly differ. */
  seeds: ['1', '3', '10'],
} as const;
type ThroughputParams = SweepParams<typeof CHOICES>;

/** r3.large to r3.8xlarge. */
const VCPUS = [2, 4, 8, 16, 32];
/** Those of the paper, and one between them to show the bend. */
const CONNECTIONS = [50, 200, 500, 5_000];
/** Writes a second by connections (SIGMOD'17 Table 3). */
const TABLE_3: Readonly<Record<number, number>> = { 50: 40_000, 500: 71_000, 5000: 110_000 };

const instanceAt = (
  { over, load, connections }: ThroughputParams,
  x: number,
): Omit<ThroughputSetup, 'seed'> => ({
  load,
  vcpus: over === 'size' ? x : LARGEST_INSTANCE.vcpus,
  connections: over === 'size' ? Number(connections) : x,
});

/** Of figures 6 and 7 the text has numbers for the largest size only, and says that they double with each. */
function publishedAt({ over, load }: ThroughputParams, x: number): PublishedFigure | null {
  const part = x / LARGEST_INSTANCE.vcpus;
  if (over === 'size') return { value: LARGEST_INSTANCE[load] * part, isDerived: part < 1 };
  const value = load === 'writes' ? TABLE_3[x] : undefined;
  return value === undefined ? null : { value, isDerived: false };
}

/** Queues form before a bound is reached. */
const ALLOWED_PERCENT = 15;

/** These values appear in the JSON report. */
type Limit = 'processors' | 'waiting clients' | 'neither processors nor clients alone';

/** A bound explains only what comes near it. */
function limitOf(perSecond: number, bounds: ReturnType<typeof throughputBounds>): Limit {
  const { processors, clients } = bounds;
  if (perSecond < Math.min(processors, clients) * (1 - ALLOWED_PERCENT / 100))
    return 'neither processors nor clients alone';
  return processors < clients ? 'processors' : 'waiting clients';
}

const LIMIT_LABELS: Readonly<Record<Limit, string>> = {
  processors: 'CPU',
  'waiting clients': 'the number of connections',
  'neither processors nor clients alone': 'a mix of CPU and connections',
};

const CALIBRATION =
  'Every point is calibrated. A statement’s CPU time is set from the paper’s figure for 32 vCPUs, and the model scales linearly with vCPUs, so agreement with the paper proves nothing. Where the number of connections limits throughput, the points follow from the estimated delays and the cap of 2,408 batches per second.';
const PUBLISHED = {
  size: 'The published points (rings) come from SIGMOD’17 Figures 6 and 7 (r3.large to r3.8xlarge). The paper gives a number only for the largest size and says that throughput doubles with each size, so the others are derived.',
  connections:
    'SIGMOD’17 Table 3 counts the writes of SysBench OLTP on an r3.8xlarge; here each statement is a transaction on one row.',
};
const CALCULATED =
  'The calculation takes the lower of two bounds: vCPUs divided by the CPU time per statement, and connections divided by the response time. It uses the same constants, so it checks the simulator, not the model.';

function report(params: ThroughputParams, measured: readonly AtPoint<Throughput>[]): CurvesReport {
  const { over, load } = params;
  const points = measured.map(({ x, runs }) => {
    const { vcpus, connections } = instanceAt(params, x);
    const bounds = throughputBounds(load, vcpus, connections);
    const found = overSeeds(runs.map(({ perSecond }) => perSecond));
    const limit = limitOf(found.simulated, bounds);
    const iosPerTransaction = averageOf(runs.map((run) => run.iosPerTransaction));
    const ios = load === 'writes' ? `; ${threeDigits(iosPerTransaction)} I/Os per transaction` : '';
    return {
      x,
      ...found,
      calculated: Math.round(Math.min(bounds.processors, bounds.clients)),
      published: publishedAt(params, x),
      limit,
      iosPerTransaction,
      why: `Limited by ${LIMIT_LABELS[limit]}${ios}`,
    };
  });
  const curve: Curve = { name: 'Aurora', points };
  const [first, last] = endsOf(curve);
  const xUnit = over === 'size' ? 'vCPUs' : 'connections';
  const limits = [...new Set(points.map(({ limit }) => LIMIT_LABELS[limit]))].join(', then by ');
  return {
    answer: `Calibrated, not measured: from ${first.x} to ${threeDigits(last.x)} ${xUnit}, ${load} go from ${threeDigits(first.simulated)} to ${threeDigits(last.simulated)} per second, limited by ${limits}.`,
    kind: 'calibrated',
    basis: `${CALIBRATION} ${PUBLISHED[over]}`,
    check: checkOfCurves([curve], CALCULATED, ALLOWED_PERCENT),
    xUnit,
    yUnit: `${load} a second`,
    xLabel: xUnit,
    yLabel: `${load} per second`,
    scale: 'log',
    curves: [curve],
  };
}

/** How many statements an instance answers, as it grows or more clients ask. */
export const THROUGHPUT_EXPERIMENT = sweepOf({
  id: 'throughput',
  choices: CHOICES,
  points: ({ over }) => (over === 'size' ? VCPUS : CONNECTIONS),
  measure: (params, x, seed) => measureThroughput({ ...instanceAt(params, x), seed }),
  report,
});
