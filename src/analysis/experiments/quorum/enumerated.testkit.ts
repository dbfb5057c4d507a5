/**
 * A small fleet without any short cut: every state that its zones and every copy of every group can be in, each by
 * itself. Shares no code with the chain.
 */
interface Small {
  /** Zone of each copy of a group. */
  readonly zoneOf: readonly number[];
  readonly write: number;
  readonly groups: number;
}

interface Pace {
  readonly nodePerYear: number;
  readonly zonePerYear: number;
  readonly zoneBackPerYear: number;
  readonly repairPerYear: number;
}

const massOf = (shares: Float64Array): number => shares.reduce((sum, share) => sum + share, 0);

/** How often a year something more is lost in a small fleet, how often it comes to it, and the chance within a year. */
export function enumerated(
  { zoneOf, write, groups }: Small,
  loss: 'writes' | 'reads' | 'data',
  pace: Pace,
): { readonly timesPerYear: number; readonly perYear: number; readonly chance: number } {
  const copies = zoneOf.length;
  const zones = Math.max(...zoneOf) + 1;
  const read = copies - write + 1;
  const bits = zones + copies * groups;
  const is = (state: number, bit: number) => ((state >> bit) & 1) === 1;
  const count = (state: number, group: number, reachable: boolean) =>
    zoneOf.filter(
      (zone, copy) => !is(state, zones + group * copies + copy) && !(reachable && is(state, zone)),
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
    return canRepair && !is(state, zone);
  };
  const rateOf = (state: number, bit: number): number => {
    if (bit < zones) return is(state, bit) ? pace.zoneBackPerYear : pace.zonePerYear;
    if (!is(state, bit)) return pace.nodePerYear;
    return rebuilds(state, bit) ? pace.repairPerYear : 0;
  };
  const steps = Array.from({ length: size }, (_, state) =>
    Array.from({ length: bits }, (_bit, bit) => [state ^ (1 << bit), rateOf(state, bit)] as const),
  );
  const fastest = Math.max(...steps.map((row) => row.reduce((sum, [, rate]) => sum + rate, 0)));
  const step = (shares: Float64Array, within: (state: number) => boolean) => {
    const next = new Float64Array(size);
    for (let state = 0; state < size; state++) {
      const share = shares[state]!;
      if (share === 0) continue;
      let stays = share;
      for (const [to, rate] of steps[state]!) {
        const goes = (share * rate) / fastest;
        stays -= goes;
        if (within(to)) next[to]! += goes;
      }
      next[state]! += stays;
    }
    return next;
  };
  // Long enough to forget how it began.
  let shares = new Float64Array(size);
  shares[0] = 1;
  const slowest = Math.min(pace.zoneBackPerYear, pace.repairPerYear);
  for (let i = 0; i < (30 * fastest) / slowest; i++) shares = step(shares, () => true);
  const isNew = (from: number, to: number): boolean => {
    const before = lostIn(from);
    return lostIn(to).some((is, group) => is && !before[group]);
  };
  const timesPerYear = steps
    .flatMap((row, from) => row.map(([to, rate]) => (isNew(from, to) ? shares[from]! * rate : 0)))
    .reduce((sum, rate) => sum + rate, 0);
  // A year in parts, each of so many steps, each at a moment of its own (uniformisation).
  const well = Array.from({ length: size }, (_, state) => !lostIn(state).includes(true));
  const parts = Math.ceil(fastest / 100);
  let left = new Float64Array(size);
  left[0] = 1;
  for (let part = 0; part < parts; part++) {
    let weight = Math.exp(-fastest / parts);
    const after = new Float64Array(size);
    for (let i = 1; i < 300; i++) {
      for (const [state, share] of left.entries()) after[state]! += weight * share;
      left = step(left, (state) => well[state]!);
      weight *= fastest / parts / i;
    }
    left = after;
  }
  const chance = 1 - massOf(left);
  // The mean time until it comes to it. In the end the rest shrinks by the same part in each step.
  let rest = new Float64Array(size);
  rest[0] = 1;
  let years = 0;
  let [before, now] = [1, 1];
  for (let i = 0; i < 20 * fastest; i++) {
    years += now / fastest;
    rest = step(rest, (state) => well[state]!);
    [before, now] = [now, massOf(rest)];
  }
  years += now / (1 - now / before) / fastest;
  return { timesPerYear, perYear: 1 / years, chance };
}
