/**
 * Arithmetic with lengths of time that vary, for calculations that check the simulation. It imports nothing: the hops
 * are written down once more, from `docs/model.md`.
 */

/** A log-normal length of time. */
export interface LogNormalDelay {
  readonly meanUs: number;
  readonly variance: number;
}

/** The chance that something is over after so long. */
type DelayCdf = (us: number) => number;

const Z99 = 2.326;

function fitLogNormal(medianUs: number, p99Us: number): LogNormalDelay {
  const logVariance = (Math.log(p99Us / medianUs) / Z99) ** 2;
  const meanUs = medianUs * Math.exp(logVariance / 2);
  return { meanUs, variance: meanUs ** 2 * Math.expm1(logVariance) };
}

/** So many of them, one after another. */
export const repeatDelay = (
  count: number,
  { meanUs, variance }: LogNormalDelay,
): LogNormalDelay => ({
  meanUs: count * meanUs,
  variance: count * variance,
});

/** One, then the other: taken to be log-normal again. */
export const sumDelays = (a: LogNormalDelay, b: LogNormalDelay): LogNormalDelay => ({
  meanUs: a.meanUs + b.meanUs,
  variance: a.variance + b.variance,
});

/** Trips are there and back. */
export const HOP_DELAYS = {
  build: fitLogNormal(50, 150),
  sameZoneRtt: repeatDelay(2, fitLogNormal(120, 350)),
  crossZoneRtt: repeatDelay(2, fitLogNormal(450, 1_200)),
  clientRtt: repeatDelay(2, fitLogNormal(250, 800)),
  persist: fitLogNormal(80, 600),
  pageRead: fitLogNormal(150, 1_000),
  applyRecord: fitLogNormal(5, 20),
  blockVolume: fitLogNormal(600, 2_500),
} as const;

export function delayCdf({ meanUs, variance }: LogNormalDelay): DelayCdf {
  const logVariance = Math.log1p(variance / meanUs ** 2);
  return (us) => {
    const z = (Math.log(us / meanUs) + logVariance / 2) / Math.sqrt(logVariance);
    // The normal distribution, to three digits.
    return 1 / (1 + Math.exp(-1.5976 * z - 0.070566 * z ** 3));
  };
}

/** Four of six, where the two in the same zone are the quickest: two of the four that are far. */
export function writeQuorumCdf(crossZone: LogNormalDelay): DelayCdf {
  const cdf = delayCdf(crossZone);
  return (us) => 1 - (1 - cdf(us)) ** 4 - 4 * cdf(us) * (1 - cdf(us)) ** 3;
}

const INTEGRATION_STEP_US = 10;

/** How long the slowest of so many takes on average. */
export function expectedMaxDelayUs(count: number, cdf: DelayCdf): number {
  let sumUs = 0;
  for (let us = INTEGRATION_STEP_US / 2, survival = 1; survival > 1e-5; us += INTEGRATION_STEP_US) {
    survival = 1 - cdf(us) ** count;
    sumUs += survival * INTEGRATION_STEP_US;
  }
  return sumUs;
}
