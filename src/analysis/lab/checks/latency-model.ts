/**
 * Arithmetic on random delays, for the calculations that cross-check the simulation. To stay
 * independent, this file imports nothing and repeats the hop latencies from `docs/model.md`.
 */

export interface LogNormalDelay {
  readonly meanUs: number;
  readonly variance: number;
}

/** Returns the probability that a delay is at most `us` microseconds. */
type DelayCdf = (us: number) => number;

const Z99 = 2.326;

function fitLogNormal(medianUs: number, p99Us: number): LogNormalDelay {
  const logVariance = (Math.log(p99Us / medianUs) / Z99) ** 2;
  const meanUs = medianUs * Math.exp(logVariance / 2);
  return { meanUs, variance: meanUs ** 2 * Math.expm1(logVariance) };
}

/** Returns the sum of `count` independent, identically distributed delays. */
export const repeatDelay = (
  count: number,
  { meanUs, variance }: LogNormalDelay,
): LogNormalDelay => ({
  meanUs: count * meanUs,
  variance: count * variance,
});

/** Returns the sum of two independent delays, approximated as another log-normal. */
export const sumDelays = (a: LogNormalDelay, b: LogNormalDelay): LogNormalDelay => ({
  meanUs: a.meanUs + b.meanUs,
  variance: a.variance + b.variance,
});

/** The delay of each kind of hop. The network entries are round-trip times. */
export const HOP_DELAYS = {
  build: fitLogNormal(50, 150),
  sameZoneRtt: repeatDelay(2, fitLogNormal(120, 350)),
  crossZoneRtt: repeatDelay(2, fitLogNormal(450, 1_200)),
  clientRtt: repeatDelay(2, fitLogNormal(250, 800)),
  persist: fitLogNormal(80, 600),
  pageRead: fitLogNormal(150, 1_000),
} as const;

export function delayCdf({ meanUs, variance }: LogNormalDelay): DelayCdf {
  const logVariance = Math.log1p(variance / meanUs ** 2);
  return (us) => {
    const z = (Math.log(us / meanUs) + logVariance / 2) / Math.sqrt(logVariance);
    // A logistic approximation of the normal CDF, accurate to three digits.
    return 1 / (1 + Math.exp(-1.5976 * z - 0.070566 * z ** 3));
  };
}

/**
 * Returns the CDF of the time to reach a write quorum (4 of 6). Assumes that the two segments in
 * the writer's zone acknowledge first, so the quorum needs two of the four cross-zone acks.
 */
export function writeQuorumCdf(crossZone: LogNormalDelay): DelayCdf {
  const cdf = delayCdf(crossZone);
  return (us) => 1 - (1 - cdf(us)) ** 4 - 4 * cdf(us) * (1 - cdf(us)) ** 3;
}

const INTEGRATION_STEP_US = 10;

/** Returns the expected maximum of `count` independent delays with the given CDF. */
export function expectedMaxDelayUs(count: number, cdf: DelayCdf): number {
  let sumUs = 0;
  for (let us = INTEGRATION_STEP_US / 2, survival = 1; survival > 1e-5; us += INTEGRATION_STEP_US) {
    survival = 1 - cdf(us) ** count;
    sumUs += survival * INTEGRATION_STEP_US;
  }
  return sumUs;
}
