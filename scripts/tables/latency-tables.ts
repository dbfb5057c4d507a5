/**
 * Generates `src/sim/engine/random/latency-tables.ts`. Logarithms and exponentials can differ in
 * the last bit between platforms, so the tables are checked in and the simulation only interpolates
 * them.
 *
 * `node scripts/tables/latency-tables.ts && npm run regenerate`
 */
import { writeFileSync } from 'node:fs';
import {
  QUANTILE_COUNT,
  type QuantileTable,
  quantileRankAt,
} from '../../src/sim/engine/random/quantiles.ts';

interface LogNormal {
  readonly medianUs: number;
  readonly p99Us: number;
}

/**
 * The latency distribution of each kind of hop. The values are calibrated estimates; see
 * `docs/model.md`.
 */
export const HOP_LATENCIES = {
  build: { medianUs: 50, p99Us: 150 },
  sameAz: { medianUs: 120, p99Us: 350 },
  crossAz: { medianUs: 450, p99Us: 1_200 },
  persist: { medianUs: 80, p99Us: 600 },
  pageRead: { medianUs: 150, p99Us: 1_000 },
  applyRecord: { medianUs: 5, p99Us: 20 },
  client: { medianUs: 250, p99Us: 800 },
  ebs: { medianUs: 600, p99Us: 2_500 },
} as const satisfies Readonly<Record<string, LogNormal>>;

/** The z-score of the 99th percentile of a normal distribution. */
const Z99 = 2.326_347_874;

/**
 * A log-normal distribution is unbounded, so the first and last entries of a table are clamped to
 * these quantiles.
 */
const FIRST_RANK = 2 ** -8;
const LAST_RANK = 1 - 2 ** -20;

/**
 * The standard normal CDF for z ≤ 0. Uses a continued fraction in the far tail and a power series
 * elsewhere.
 */
function normalCdf(z: number): number {
  const density = Math.exp((-z * z) / 2) / Math.sqrt(2 * Math.PI);
  if (z < -3) {
    let fraction = -z;
    for (let k = 40; k > 0; k--) fraction = -z + k / fraction;
    return density / fraction;
  }
  let term = z;
  let sum = z;
  for (let k = 1; k < 100; k++) {
    term *= (z * z) / (2 * k + 1);
    sum += term;
  }
  return 0.5 + density * sum;
}

/** Returns the z-score of the quantile `rank`, found by bisection. */
export function inverseNormalCdf(rank: number): number {
  if (rank > 0.5) return -inverseNormalCdf(1 - rank);
  let low = -8;
  let high = 0;
  for (let i = 0; i < 60; i++) {
    const middle = (low + high) / 2;
    if (normalCdf(middle) < rank) low = middle;
    else high = middle;
  }
  return (low + high) / 2;
}

export function buildQuantileTable({ medianUs, p99Us }: LogNormal): QuantileTable {
  const sigma = Math.log(p99Us / medianUs) / Z99;
  return Array.from({ length: QUANTILE_COUNT }, (_, index) => {
    const rank = Math.min(Math.max(quantileRankAt(index), FIRST_RANK), LAST_RANK);
    return Math.max(1, Math.round(medianUs * Math.exp(sigma * inverseNormalCdf(rank))));
  });
}

function generateSource(): string {
  const hops = Object.keys(HOP_LATENCIES) as readonly (keyof typeof HOP_LATENCIES)[];
  const entries = hops.map((name) => {
    const deltas = buildQuantileTable(HOP_LATENCIES[name]).map(
      (us, index, all) => us - (all[index - 1] ?? 0),
    );
    return `  ${name}: quantilesFromDeltas([${deltas.join(', ')}]),`;
  });
  return `import { type QuantileTable, quantilesFromDeltas } from './quantiles.ts';

export type LatencyTableName =
${hops.map((name) => `  | '${name}'`).join('\n')};

/** How long each kind of hop takes. Made by \`scripts/tables/latency-tables.ts\`: change that instead. */
export const LATENCY_TABLES: Readonly<Record<LatencyTableName, QuantileTable>> = {
${entries.join('\n')}
};
`;
}

if (import.meta.main) writeFileSync('src/sim/engine/random/latency-tables.ts', generateSource());
