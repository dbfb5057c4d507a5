import { hashText, randomAt } from '../../../sim/engine/random/chance.ts';
import type { RuleId } from '../rules/rule.ts';
import type { Rates } from './failures.ts';
import type { Exposure } from './fleet.ts';
import { byLoss, type Group, groupUnder, LOSSES, type Loss, sizeOfSet } from './group.ts';

/** What was seen of one group: weighted sums, so that many can be added. */
export interface SimulatedYears {
  /** How many years were simulated. */
  readonly years: number;
  /** By loss, and by how many zones were down: how many years, and how many times. */
  readonly exposures: Readonly<Record<Loss, readonly Exposure[]>>;
}

export const nothingSeen = (rule: RuleId): SimulatedYears => {
  const { zones } = groupUnder(rule);
  const none = { well: 0, lost: 0, byNodePerYear: 0, byZonePerYear: 0 };
  const exposures = byLoss(() => Array.from({ length: zones + 1 }, () => ({ ...none })));
  return { years: 0, exposures };
};

export const sumOfYears = (a: SimulatedYears, b: SimulatedYears): SimulatedYears => ({
  years: a.years + b.years,
  exposures: byLoss((loss) =>
    a.exposures[loss].map((each, i) => plus(each, b.exposures[loss][i] ?? each)),
  ),
});

const plus = (a: Exposure, b: Exposure): Exposure => ({
  well: a.well + b.well,
  lost: a.lost + b.lost,
  byNodePerYear: a.byNodePerYear + b.byNodePerYear,
  byZonePerYear: a.byZonePerYear + b.byZonePerYear,
});

/**
 * Plays one group event by event, from all being well until all is well again, so many times. Knows nothing of the
 * chain. Failures are forced, and what is seen then counts for as much less as it was made likelier (balanced failure
 * biasing). Between two events passes the mean time: no logarithm is needed, and every machine finds the same bits.
 */
export function simulate(rule: RuleId, rates: Rates, part: number, cycles: number): SimulatedYears {
  const play = new Play(groupUnder(rule), rates, hashText(`${rule} ${part}`), nothingSeen(rule));
  for (let cycle = 0; cycle < cycles; cycle++) play.cycle();
  return play.seen;
}

/** Where fewer of the next events than this would be failures, so many are made to be. */
const RARE = 0.25;
const FORCED = 0.5;

type Mutable<T> = { -readonly [K in keyof T]: T[K] };

/** What can happen next to zones and copies, in one direction. */
interface Possible {
  readonly zones: number;
  readonly segments: number;
  readonly perYear: number;
  readonly zoneShare: number;
}

function possible(
  zones: number,
  zonePerYear: number,
  segments: number,
  segmentPerYear: number,
): Possible {
  const zonesPerYear = sizeOfSet(zones) * zonePerYear;
  const perYear = zonesPerYear + sizeOfSet(segments) * segmentPerYear;
  return { zones, segments, perYear, zoneShare: zonesPerYear / perYear };
}

class Play {
  readonly seen: Mutable<SimulatedYears>;
  readonly #group: Group;
  readonly #rates: Rates;
  readonly #key: number;
  readonly #allZones: number;
  readonly #allSegments: number;
  #draws = 0;
  /** How much likelier than it is played all this would be. */
  #weight = 1;
  #down = 0;
  #destroyed = 0;

  constructor(group: Group, rates: Rates, key: number, seen: SimulatedYears) {
    this.#group = group;
    this.#rates = rates;
    this.#key = key;
    this.seen = seen;
    this.#allZones = 2 ** group.zones - 1;
    this.#allSegments = 2 ** group.segments.length - 1;
  }

  cycle(): void {
    this.#weight = 1;
    do this.#step();
    while (this.#down !== 0 || this.#destroyed !== 0);
  }

  #step(): void {
    const [down, destroyed] = [this.#down, this.#destroyed];
    const { nodePerYear, zonePerYear, zoneBackPerYear, repairPerYear } = this.#rates;
    const isDataLost = this.#group.isLost('data', down, destroyed);
    const canRepair = isDataLost || !this.#group.isLost('reads', down, destroyed);
    const repairable = canRepair ? destroyed & ~this.#group.within(down) : 0;
    const coming = possible(down, zoneBackPerYear, repairable, repairPerYear);
    const [zonesUp, segmentsLeft] = [this.#allZones & ~down, this.#allSegments & ~destroyed];
    const failing = possible(zonesUp, zonePerYear, segmentsLeft, nodePerYear);
    const perYear = failing.perYear + coming.perYear;
    this.#pass(1 / perYear);

    const probability = failing.perYear / perYear;
    // Once the worst has happened there is nothing more to be forced.
    const isForced = !isDataLost && probability < RARE;
    if (this.#comes(probability, isForced ? FORCED : probability)) {
      this.#toggle(failing, !isDataLost && (isForced || probability === 1));
      this.#count(down, destroyed);
    } else this.#toggle(coming, false);
  }

  /** One of them fails, or comes back; when forced, zones as often as nodes. */
  #toggle({ zones, segments, zoneShare }: Possible, isForced: boolean): void {
    const alike = sizeOfSet(zones) / (sizeOfSet(zones) + sizeOfSet(segments));
    if (this.#comes(zoneShare, isForced ? alike : zoneShare)) this.#down ^= this.#oneOf(zones);
    else this.#destroyed ^= this.#oneOf(segments);
  }

  #pass(years: number): void {
    const weighted = years * this.#weight;
    this.seen.years += weighted;
    for (const loss of LOSSES) {
      const isLost = this.#group.isLost(loss, this.#down, this.#destroyed);
      this.#add(loss, this.#down, isLost ? 'lost' : 'well', weighted);
    }
  }

  /** Counts what has been lost since a moment ago. */
  #count(down: number, destroyed: number): void {
    const by = this.#down === down ? 'byNodePerYear' : 'byZonePerYear';
    for (const loss of LOSSES)
      if (
        this.#group.isLost(loss, this.#down, this.#destroyed) &&
        !this.#group.isLost(loss, down, destroyed)
      )
        this.#add(loss, down, by, this.#weight);
  }

  #add(loss: Loss, down: number, what: keyof Exposure, weighted: number): void {
    const exposure: Mutable<Exposure> | undefined = this.seen.exposures[loss][sizeOfSet(down)];
    if (exposure) exposure[what] += weighted;
  }

  #random(): number {
    return randomAt(this.#key, this.#draws++) / 2 ** 32;
  }

  /** Whether something of this chance happens, played as if it had another. */
  #comes(probability: number, played: number): boolean {
    const comes = this.#random() < played;
    this.#weight *= comes ? probability / played : (1 - probability) / (1 - played);
    return comes;
  }

  #oneOf(set: number): number {
    let left = set;
    for (let skip = Math.floor(this.#random() * sizeOfSet(set)); skip > 0; skip--) left &= left - 1;
    return left & -left;
  }
}
