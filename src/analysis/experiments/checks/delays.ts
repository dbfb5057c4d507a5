/**
 * Arithmetic with lengths of time that vary, for calculations that check the simulation. It imports nothing: the hops
 * are written down once more, from `docs/model.md`.
 */

/** A log-normal length of time. */
export interface Varying {
  readonly meanUs: number;
  readonly variance: number;
}

/** The chance that something is over after so long. */
type OverBy = (us: number) => number;

const Z99 = 2.326;

function hop(medianUs: number, p99Us: number): Varying {
  const spread = (Math.log(p99Us / medianUs) / Z99) ** 2;
  const meanUs = medianUs * Math.exp(spread / 2);
  return { meanUs, variance: meanUs ** 2 * Math.expm1(spread) };
}

/** So many of them, one after another. */
export const repeated = (count: number, { meanUs, variance }: Varying): Varying => ({
  meanUs: count * meanUs,
  variance: count * variance,
});

/** One, then the other: taken to be log-normal again. */
export const inSeries = (a: Varying, b: Varying): Varying => ({
  meanUs: a.meanUs + b.meanUs,
  variance: a.variance + b.variance,
});

/** Trips are there and back. */
export const TAKES = {
  build: hop(50, 150),
  nearTrip: repeated(2, hop(120, 350)),
  farTrip: repeated(2, hop(450, 1_200)),
  clientTrip: repeated(2, hop(250, 800)),
  persist: hop(80, 600),
  pageRead: hop(150, 1_000),
  applyRecord: hop(5, 20),
  blockVolume: hop(600, 2_500),
} as const;

export function overBy({ meanUs, variance }: Varying): OverBy {
  const spread = Math.log1p(variance / meanUs ** 2);
  return (us) => {
    const z = (Math.log(us / meanUs) + spread / 2) / Math.sqrt(spread);
    // The normal distribution, to three digits.
    return 1 / (1 + Math.exp(-1.5976 * z - 0.070566 * z ** 3));
  };
}

/** Four of six, where the two in the same zone are the quickest: two of the four that are far. */
export function quorumBy(far: Varying): OverBy {
  const one = overBy(far);
  return (us) => 1 - (1 - one(us)) ** 4 - 4 * one(us) * (1 - one(us)) ** 3;
}

const STEP_US = 10;

/** How long the slowest of so many takes on average. */
export function slowestUs(count: number, each: OverBy): number {
  let sumUs = 0;
  for (let us = STEP_US / 2, open = 1; open > 1e-5; us += STEP_US) {
    open = 1 - each(us) ** count;
    sumUs += open * STEP_US;
  }
  return sumUs;
}
