import { hashText, randomAt } from '../../../sim/engine/random/chance.ts';
import type { RuleId } from '../rules/rule.ts';
import type { Rates } from './failures.ts';
import { type Group, groupUnder, has, type Loss, sizeOfSet } from './group.ts';

/**
 * A whole fleet, year by year and event by event, with nothing forced and nothing left out: slow, and sure where
 * something happens often enough. Returns how many times something was lost in each year.
 */
export function playYears(
  rule: RuleId,
  loss: Loss,
  rates: Rates,
  { groups, years }: { readonly groups: number; readonly years: number },
): readonly number[] {
  const key = hashText(`${rule} ${loss} ${groups}`);
  let draws = 0;
  const rng = () => (randomAt(key, draws++) + 0.5) / 2 ** 32;
  return Array.from({ length: years }, () =>
    new Fleet(groupUnder(rule), loss, groups).year(rates, rng),
  );
}

type Rng = () => number;
const membersOf = (set: number): readonly number[] =>
  Array.from({ length: 6 }, (_, member) => member).filter((member) => has(set, member));

class Fleet {
  readonly #group: Group;
  readonly #loss: Loss;
  readonly #groups: number;
  #down = 0;
  /** Only groups that lack a copy. */
  readonly #damaged = new Map<number, number>();
  #times = 0;

  constructor(group: Group, loss: Loss, groups: number) {
    this.#group = group;
    this.#loss = loss;
    this.#groups = groups;
  }

  year(rates: Rates, rng: Rng): number {
    const { zones, segments } = this.#group;
    for (let at = 0; ; ) {
      const repairable = [...this.#damaged].flatMap(([which, destroyed]) =>
        membersOf(this.#repairableSegments(destroyed)).map((segment) => [which, segment] as const),
      );
      const one = <T>(of: readonly T[]) => of[Math.floor(rng() * of.length)]!;
      const paces = [
        (zones - sizeOfSet(this.#down)) * rates.zonePerYear,
        sizeOfSet(this.#down) * rates.zoneBackPerYear,
        this.#groups * segments.length * rates.nodePerYear,
        repairable.length * rates.repairPerYear,
      ];
      const sums = paces.map((_, i) => paces.slice(0, i + 1).reduce((a, b) => a + b, 0));
      at -= Math.log(rng()) / sums[3]!;
      if (at > 1) return this.#times;
      const chosen = rng() * sums[3]!;
      const what = sums.findIndex((sum) => chosen < sum);
      if (what === 0) this.#failZone(one(membersOf(~this.#down & (2 ** zones - 1))));
      else if (what === 1) this.#down ^= 1 << one(membersOf(this.#down));
      else if (what === 2)
        this.#failSegment(Math.floor(rng() * this.#groups), Math.floor(rng() * segments.length));
      else this.#rebuild(one(repairable));
    }
  }

  #repairableSegments(destroyed: number): number {
    const group = this.#group;
    const isDataLost = group.isLost('data', this.#down, destroyed);
    const canRepair = isDataLost || !group.isLost('reads', this.#down, destroyed);
    return canRepair ? destroyed & ~group.within(this.#down) : 0;
  }

  #isLost(down: number, destroyed: number): boolean {
    return this.#group.isLost(this.#loss, down, destroyed);
  }

  #failZone(zone: number): void {
    const next = this.#down | (1 << zone);
    const groups = [...this.#damaged.values(), ...(this.#damaged.size < this.#groups ? [0] : [])];
    if (groups.some((each) => !this.#isLost(this.#down, each) && this.#isLost(next, each)))
      this.#times++;
    this.#down = next;
  }

  #failSegment(which: number, segment: number): void {
    const before = this.#damaged.get(which) ?? 0;
    const after = before | (1 << segment);
    this.#damaged.set(which, after);
    if (!this.#isLost(this.#down, before) && this.#isLost(this.#down, after)) this.#times++;
  }

  #rebuild([which, segment]: readonly [number, number]): void {
    const left = (this.#damaged.get(which) ?? 0) & ~(1 << segment);
    if (left === 0) this.#damaged.delete(which);
    else this.#damaged.set(which, left);
  }
}
