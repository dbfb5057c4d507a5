import { describe, expect, it } from 'vitest';
import { annualLossRatesFor, failureRateSliders } from './risks.ts';

const HOURS_A_YEAR = 365.25 * 24;
const REPAIRS_A_YEAR = HOURS_A_YEAR * 360;
const GROUPS = 6_400;

/** What the sliders say, in years. */
const MACHINE = [30 / 365.25, 90 / 365.25, 180 / 365.25, 1, 2, 5, 10, 30];
const ZONE = [30 / 365.25, 90 / 365.25, 1, 3, 10, 30, 100, 1_000];

/** Whether each zone is down, and how many copies it lacks. */
type State = readonly (readonly [down: boolean, lacks: number])[];

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);
const isWell = (state: State): boolean => state.every(([down, lacks]) => !down && lacks === 0);

/**
 * How often a year data is lost somewhere, with so many copies in each of three zones: of all that can go wrong when
 * all is well, what leads to a loss before all is well again. Shares no code with the laboratory.
 */
function lossesPerYear(inZone: number, read: number, machineYears: number, zoneYears: number) {
  const lacking = (state: State): number => sum(state.map(([, lacks]) => lacks));
  const isLost = (state: State): boolean => 3 * inZone - lacking(state) < read;
  const next = (state: State): readonly (readonly [State, number])[] => {
    const reached = sum(state.map(([down, lacks]) => (down ? 0 : inZone - lacks)));
    return state.flatMap(([down, lacks], zone) => [
      [state.with(zone, [!down, lacks]), down ? HOURS_A_YEAR : 1 / zoneYears] as const,
      [state.with(zone, [down, lacks + 1]), (inZone - lacks) / machineYears] as const,
      // A copy is made anew of a read quorum, where its zone is up.
      [
        state.with(zone, [down, lacks - 1]),
        down || reached < read ? 0 : lacks * REPAIRS_A_YEAR,
      ] as const,
    ]);
  };
  const chances = new Map<string, number>();
  const chanceFrom = (state: State): number =>
    isLost(state) ? 1 : isWell(state) ? 0 : (chances.get(state.join()) ?? 0);
  const zones = [false, true].flatMap((down) =>
    Array.from({ length: inZone + 1 }, (_, lacks) => [down, lacks] as const),
  );
  const states = zones.flatMap((a) => zones.flatMap((b) => zones.map((c): State => [a, b, c])));
  const open = states.filter((state) => !isLost(state) && !isWell(state));
  const ways = open.map(
    (state) => [state.join(), next(state).filter(([, rate]) => rate > 0)] as const,
  );
  // Each round follows one step more.
  for (let round = 0; round < 100; round++) {
    for (const [name, way] of ways) {
      const all = sum(way.map(([, rate]) => rate));
      chances.set(name, sum(way.map(([to, rate]) => (rate / all) * chanceFrom(to))));
    }
  }
  const well: State = [
    [false, 0],
    [false, 0],
    [false, 0],
  ];
  return GROUPS * sum(next(well).map(([to, rate]) => rate * chanceFrom(to)));
}

describe('how often data is lost', () => {
  it.each([
    [3, 4],
    [0, 4],
    [3, 0],
    [7, 7],
    [1, 2],
  ])('agrees with what leads to a loss, sliders at %i and %i', (machine, zone) => {
    const { three, six } = annualLossRatesFor([machine, zone]);
    const years = [MACHINE[machine] ?? 0, ZONE[zone] ?? 0] as const;
    expect(three / lossesPerYear(1, 2, ...years)).toBeCloseTo(1, 2);
    expect(six / lossesPerYear(2, 3, ...years)).toBeCloseTo(1, 2);
  });

  it('is asked of a machine that fails once a year, and a zone once in ten, until somebody chooses', () => {
    expect(failureRateSliders([])).toMatchObject([{ selectedIndex: 3 }, { selectedIndex: 4 }]);
    expect(annualLossRatesFor([])).toBe(annualLossRatesFor([3, 4]));
  });
});
