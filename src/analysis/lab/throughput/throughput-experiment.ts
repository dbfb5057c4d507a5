/**
 * Measures Aurora's read or write throughput as the instance size or the number of connections
 * grows, and plots it beside the results in SIGMOD'17 §6.1. The CPU cost of a statement is
 * calibrated to the paper, so agreement with it is an input rather than a finding.
 * `throughput-run.ts` simulates one point, and `checks/throughput-bounds.ts` calculates its
 * expected bounds.
 */
import { R3_8XLARGE_BENCHMARK, throughputBounds } from '../checks/throughput-bounds.ts';
import {
  type Curve,
  type CurvesReport,
  crossCheckCurves,
  curveEndpoints,
  formatThreeSignificantDigits,
  mean,
  type PublishedValue,
  summarizeSeeds,
} from '../curves/curves-report.ts';
import { defineSweep, type PointMeasurements, type SweepParams } from '../curves/sweep.ts';
import {
  measureThroughput,
  type ThroughputMeasurement,
  type ThroughputSetup,
} from './throughput-run.ts';

const CHOICES = {
  over: ['size', 'connections'],
  load: ['writes', 'reads'],
  /** The fixed number of connections when the sweep varies the instance size. */
  connections: ['500', '50', '5000'],
  /**
   * One seed is the default because a run has thousands of statements, so results barely vary
   * between seeds.
   */
  seeds: ['1', '3', '10'],
} as const;
type ThroughputParams = SweepParams<typeof CHOICES>;

/** The vCPU counts of the instance sizes from r3.large to r3.8xlarge. */
const VCPU_COUNTS = [2, 4, 8, 16, 32];
/** The paper's connection counts, plus 200 to show where the curve bends. */
const CONNECTION_COUNTS = [50, 200, 500, 5_000];
/** Writes per second by number of connections (SIGMOD'17 Table 3). */
const TABLE_3: Readonly<Record<number, number>> = { 50: 40_000, 500: 71_000, 5000: 110_000 };

const benchmarkSetupAt = (
  { over, load, connections }: ThroughputParams,
  x: number,
): Omit<ThroughputSetup, 'seed'> => ({
  load,
  vcpus: over === 'size' ? x : R3_8XLARGE_BENCHMARK.vcpus,
  connections: over === 'size' ? Number(connections) : x,
});

/**
 * Returns the paper's value at a point, or null if it has none. For Figures 6 and 7, the text gives
 * a number only for the largest instance and says that throughput doubles with each size.
 */
function publishedValueAt({ over, load }: ThroughputParams, x: number): PublishedValue | null {
  const fraction = x / R3_8XLARGE_BENCHMARK.vcpus;
  if (over === 'size')
    return { value: R3_8XLARGE_BENCHMARK[load] * fraction, isDerived: fraction < 1 };
  const value = load === 'writes' ? TABLE_3[x] : undefined;
  return value === undefined ? null : { value, isDerived: false };
}

/** Queuing keeps the simulated throughput somewhat below the calculated bounds. */
const TOLERANCE_PERCENT = 15;

/** The resource that limits throughput. These values appear in the JSON report. */
type Bottleneck = 'processors' | 'waiting clients' | 'neither processors nor clients alone';

/**
 * Returns the resource with the lower of the two throughput bounds. If the measured throughput is
 * more than the tolerance below that bound, reports that neither resource alone is the bottleneck.
 */
function findBottleneck(
  perSecond: number,
  bounds: ReturnType<typeof throughputBounds>,
): Bottleneck {
  const { cpuBound, clientBound } = bounds;
  if (perSecond < Math.min(cpuBound, clientBound) * (1 - TOLERANCE_PERCENT / 100))
    return 'neither processors nor clients alone';
  return cpuBound < clientBound ? 'processors' : 'waiting clients';
}

const BOTTLENECK_LABELS: Readonly<Record<Bottleneck, string>> = {
  processors: 'CPU',
  'waiting clients': 'the number of connections',
  'neither processors nor clients alone': 'a mix of CPU and connections',
};

const CALIBRATION_TEXT =
  'Every point is calibrated. A statement’s CPU time is set from the paper’s figure for 32 vCPUs, and the model scales linearly with vCPUs, so agreement with the paper proves nothing. Where the number of connections limits throughput, the points follow from the estimated delays and the cap of 2,408 batches per second.';
const PUBLISHED_SOURCE_TEXT = {
  size: 'The published points (rings) come from SIGMOD’17 Figures 6 and 7 (r3.large to r3.8xlarge). The paper gives a number only for the largest size and says that throughput doubles with each size, so the others are derived.',
  connections:
    'SIGMOD’17 Table 3 counts the writes of SysBench OLTP on an r3.8xlarge; here each statement is a transaction on one row.',
};
const CALCULATION_TEXT =
  'The calculation takes the lower of two bounds: vCPUs divided by the CPU time per statement, and connections divided by the response time. It uses the same constants, so it checks the simulator, not the model.';

function buildReport(
  params: ThroughputParams,
  measured: readonly PointMeasurements<ThroughputMeasurement>[],
): CurvesReport {
  const { over, load } = params;
  const points = measured.map(({ x, runs }) => {
    const { vcpus, connections } = benchmarkSetupAt(params, x);
    const bounds = throughputBounds(load, vcpus, connections);
    const summary = summarizeSeeds(runs.map(({ perSecond }) => perSecond));
    const limit = findBottleneck(summary.simulated, bounds);
    const iosPerTransaction = mean(runs.map((run) => run.iosPerTransaction));
    const ios =
      load === 'writes'
        ? `; ${formatThreeSignificantDigits(iosPerTransaction)} I/Os per transaction`
        : '';
    return {
      x,
      ...summary,
      calculated: Math.round(Math.min(bounds.cpuBound, bounds.clientBound)),
      published: publishedValueAt(params, x),
      limit,
      iosPerTransaction,
      why: `Limited by ${BOTTLENECK_LABELS[limit]}${ios}`,
    };
  });
  const curve: Curve = { name: 'Aurora', points };
  const [first, last] = curveEndpoints(curve);
  const xUnit = over === 'size' ? 'vCPUs' : 'connections';
  const limits = [...new Set(points.map(({ limit }) => BOTTLENECK_LABELS[limit]))].join(
    ', then by ',
  );
  return {
    answer: `Calibrated, not measured: from ${first.x} to ${formatThreeSignificantDigits(last.x)} ${xUnit}, ${load} go from ${formatThreeSignificantDigits(first.simulated)} to ${formatThreeSignificantDigits(last.simulated)} per second, limited by ${limits}.`,
    kind: 'calibrated',
    basis: `${CALIBRATION_TEXT} ${PUBLISHED_SOURCE_TEXT[over]}`,
    check: crossCheckCurves([curve], CALCULATION_TEXT, TOLERANCE_PERCENT),
    xUnit,
    yUnit: `${load} a second`,
    xLabel: xUnit,
    yLabel: `${load} per second`,
    scale: 'log',
    curves: [curve],
  };
}

/** Measures statements per second as the instance size or the number of connections grows. */
export const THROUGHPUT_EXPERIMENT = defineSweep({
  id: 'throughput',
  choices: CHOICES,
  points: ({ over }) => (over === 'size' ? VCPU_COUNTS : CONNECTION_COUNTS),
  measure: (params, x, seed) => measureThroughput({ ...benchmarkSetupAt(params, x), seed }),
  report: buildReport,
});
