import { describe, expect, it } from 'vitest';
import { annualLossRatesFor, failureRateSliders, quorumParamsFromSliders } from './risks.ts';

const HOURS_PER_YEAR = 365.25 * 24;
const REPAIRS_PER_YEAR = HOURS_PER_YEAR * 360;
const GROUPS = 6_400;

/** The mean time between failures at each slider step, in years, for nodes and for AZs. */
const NODE_MTBF_YEARS = [30 / 365.25, 90 / 365.25, 180 / 365.25, 1, 2, 5, 10, 30];
const ZONE_MTBF_YEARS = [30 / 365.25, 90 / 365.25, 1, 3, 10, 30, 100, 1_000];

/** For each AZ, whether it is down and how many of its segments are lost. */
type State = readonly (readonly [down: boolean, lost: number])[];

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);
const isHealthy = (state: State): boolean => state.every(([down, lost]) => !down && lost === 0);

/**
 * Computes the expected data losses per year with `copiesPerZone` copies in each of three AZs. It
 * shares no code with the lab's calculation.
 *
 * Each way in which a healthy group can fail contributes one term to the result: the rate of that
 * failure, times the probability that data is lost before the group is healthy again.
 */
function lossesPerYear(
  copiesPerZone: number,
  readQuorum: number,
  nodeMtbfYears: number,
  zoneMtbfYears: number,
) {
  const countLostSegments = (state: State): number => sum(state.map(([, lost]) => lost));
  const isLost = (state: State): boolean =>
    3 * copiesPerZone - countLostSegments(state) < readQuorum;
  const transitionsFrom = (state: State): readonly (readonly [State, number])[] => {
    const reachable = sum(state.map(([down, lost]) => (down ? 0 : copiesPerZone - lost)));
    return state.flatMap(([down, lost], zone) => [
      [state.with(zone, [!down, lost]), down ? HOURS_PER_YEAR : 1 / zoneMtbfYears] as const,
      [state.with(zone, [down, lost + 1]), (copiesPerZone - lost) / nodeMtbfYears] as const,
      // A lost segment is repaired only if its AZ is up and a read quorum is reachable.
      [
        state.with(zone, [down, lost - 1]),
        down || reachable < readQuorum ? 0 : lost * REPAIRS_PER_YEAR,
      ] as const,
    ]);
  };
  const lossProbabilities = new Map<string, number>();
  const lossProbabilityFrom = (state: State): number =>
    isLost(state) ? 1 : isHealthy(state) ? 0 : (lossProbabilities.get(state.join()) ?? 0);
  const zones = [false, true].flatMap((down) =>
    Array.from({ length: copiesPerZone + 1 }, (_, lost) => [down, lost] as const),
  );
  const states = zones.flatMap((a) => zones.flatMap((b) => zones.map((c): State => [a, b, c])));
  const degradedStates = states.filter((state) => !isLost(state) && !isHealthy(state));
  const transitionTable = degradedStates.map(
    (state) => [state.join(), transitionsFrom(state).filter(([, rate]) => rate > 0)] as const,
  );
  // Solve by iteration: each round extends the paths considered by one transition.
  for (let round = 0; round < 100; round++) {
    for (const [name, transitions] of transitionTable) {
      const totalRate = sum(transitions.map(([, rate]) => rate));
      lossProbabilities.set(
        name,
        sum(transitions.map(([to, rate]) => (rate / totalRate) * lossProbabilityFrom(to))),
      );
    }
  }
  const healthy: State = [
    [false, 0],
    [false, 0],
    [false, 0],
  ];
  return GROUPS * sum(transitionsFrom(healthy).map(([to, rate]) => rate * lossProbabilityFrom(to)));
}

describe('annual data loss rates', () => {
  it.each([
    [3, 4],
    [0, 4],
    [3, 0],
    [7, 7],
    [1, 2],
  ])('match an independent Markov model with the sliders at %i and %i', (nodeStep, zone) => {
    const { three, six } = annualLossRatesFor([nodeStep, zone]);
    const years = [NODE_MTBF_YEARS[nodeStep] ?? 0, ZONE_MTBF_YEARS[zone] ?? 0] as const;
    expect(three / lossesPerYear(1, 2, ...years)).toBeCloseTo(1, 2);
    expect(six / lossesPerYear(2, 3, ...years)).toBeCloseTo(1, 2);
  });

  it('default to one failure per node per year and one per AZ every ten years', () => {
    expect(failureRateSliders(quorumParamsFromSliders([]))).toMatchObject([
      { selectedIndex: 3 },
      { selectedIndex: 4 },
    ]);
    expect(annualLossRatesFor([])).toBe(annualLossRatesFor([3, 4]));
  });
});
