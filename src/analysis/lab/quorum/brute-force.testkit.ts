/**
 * A brute-force reference solution for a small fleet, which enumerates every combined state of its
 * zones and segments. It shares no code with the Markov chain that it checks.
 */
interface SmallFleet {
  /** The zone of each segment in a group. */
  readonly zoneOf: readonly number[];
  readonly write: number;
  readonly groups: number;
}

interface AnnualRates {
  readonly nodePerYear: number;
  readonly zonePerYear: number;
  readonly zoneBackPerYear: number;
  readonly repairPerYear: number;
}

const totalProbability = (distribution: Float64Array): number =>
  distribution.reduce((sum, probability) => sum + probability, 0);

/**
 * Returns the number of losses per year (`timesPerYear`), the reciprocal of the mean time to the
 * first loss (`perYear`), and the probability of a loss within one year (`chance`).
 */
export function solveByEnumeration(
  { zoneOf, write, groups }: SmallFleet,
  loss: 'writes' | 'reads' | 'data',
  rates: AnnualRates,
): { readonly timesPerYear: number; readonly perYear: number; readonly chance: number } {
  const copies = zoneOf.length;
  const zones = Math.max(...zoneOf) + 1;
  const read = copies - write + 1;
  const bits = zones + copies * groups;
  const isSet = (state: number, bit: number) => ((state >> bit) & 1) === 1;
  const count = (state: number, group: number, reachable: boolean) =>
    zoneOf.filter(
      (zone, copy) =>
        !isSet(state, zones + group * copies + copy) && !(reachable && isSet(state, zone)),
    ).length;
  const lost = (state: number, group: number) =>
    loss === 'data'
      ? count(state, group, false) < read
      : count(state, group, true) < (loss === 'reads' ? read : write);
  const lostIn = (state: number) => Array.from({ length: groups }, (_, g) => lost(state, g));
  const size = 2 ** bits;
  const rebuilds = (state: number, bit: number): boolean => {
    const group = Math.floor((bit - zones) / copies);
    const zone = zoneOf[(bit - zones) % copies] ?? 0;
    const canRepair = count(state, group, true) >= read || count(state, group, false) < read;
    return canRepair && !isSet(state, zone);
  };
  const rateOf = (state: number, bit: number): number => {
    if (bit < zones) return isSet(state, bit) ? rates.zoneBackPerYear : rates.zonePerYear;
    if (!isSet(state, bit)) return rates.nodePerYear;
    return rebuilds(state, bit) ? rates.repairPerYear : 0;
  };
  const transitions = Array.from({ length: size }, (_, state) =>
    Array.from({ length: bits }, (_bit, bit) => [state ^ (1 << bit), rateOf(state, bit)] as const),
  );
  const maxRate = Math.max(
    ...transitions.map((row) => row.reduce((sum, [, rate]) => sum + rate, 0)),
  );
  // The inner loop runs many millions of times, so it reads flat arrays.
  const targets = Int32Array.from(transitions.flat(), ([to]) => to);
  const flatRates = Float64Array.from(transitions.flat(), ([, rate]) => rate);
  const step = (distribution: Float64Array, isAllowed: (state: number) => boolean) => {
    const next = new Float64Array(size);
    for (let state = 0; state < size; state++) {
      const probability = distribution[state]!;
      if (probability === 0) continue;
      let remaining = probability;
      for (let k = state * bits; k < (state + 1) * bits; k++) {
        const to = targets[k]!;
        const outflow = (probability * flatRates[k]!) / maxRate;
        remaining -= outflow;
        if (isAllowed(to)) next[to]! += outflow;
      }
      next[state]! += remaining;
    }
    return next;
  };
  // Iterate long enough to converge to the stationary distribution.
  let distribution = new Float64Array(size);
  distribution[0] = 1;
  const minRepairRate = Math.min(rates.zoneBackPerYear, rates.repairPerYear);
  for (let i = 0; i < (30 * maxRate) / minRepairRate; i++)
    distribution = step(distribution, () => true);
  const isNewLoss = (from: number, to: number): boolean => {
    const before = lostIn(from);
    return lostIn(to).some((isSet, group) => isSet && !before[group]);
  };
  const timesPerYear = transitions
    .flatMap((row, from) =>
      row.map(([to, rate]) => (isNewLoss(from, to) ? distribution[from]! * rate : 0)),
    )
    .reduce((sum, rate) => sum + rate, 0);
  // Compute the survival probability by uniformization, splitting the year into intervals with a
  // Poisson-distributed number of steps each.
  const isHealthy = Array.from({ length: size }, (_, state) => !lostIn(state).includes(true));
  const parts = Math.ceil(maxRate / 100);
  let surviving = new Float64Array(size);
  surviving[0] = 1;
  for (let part = 0; part < parts; part++) {
    let weight = Math.exp(-maxRate / parts);
    const after = new Float64Array(size);
    for (let i = 1; i < 300; i++) {
      for (const [state, probability] of surviving.entries()) after[state]! += weight * probability;
      surviving = step(surviving, (state) => isHealthy[state]!);
      weight *= maxRate / parts / i;
    }
    surviving = after;
  }
  const chance = 1 - totalProbability(surviving);
  // Compute the mean time to the first loss. The survival probability eventually decays by a
  // constant factor per step, so its tail is summed as a geometric series.
  let rest = new Float64Array(size);
  rest[0] = 1;
  let years = 0;
  let [before, now] = [1, 1];
  for (let i = 0; i < 20 * maxRate; i++) {
    years += now / maxRate;
    rest = step(rest, (state) => isHealthy[state]!);
    [before, now] = [now, totalProbability(rest)];
  }
  years += now / (1 - now / before) / maxRate;
  return { timesPerYear, perYear: 1 / years, chance };
}
