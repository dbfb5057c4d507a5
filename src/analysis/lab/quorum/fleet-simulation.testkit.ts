import { hashText, randomAt } from '../../../sim/engine/random/keyed-random.ts';
import type { QuorumRuleId } from '../rules/quorum-rule.ts';
import type { AnnualFailureRates } from './failure-rates.ts';
import {
  countBits,
  groupModelForRule,
  hasBit,
  type LossKind,
  type ProtectionGroupModel,
} from './group-model.ts';

/**
 * Simulates a whole fleet event by event, without failure biasing or approximations, and returns
 * the number of losses in each year. This is slow, but reliable when losses are frequent enough.
 */
export function simulateFleetYears(
  rule: QuorumRuleId,
  loss: LossKind,
  rates: AnnualFailureRates,
  { groups, years }: { readonly groups: number; readonly years: number },
): readonly number[] {
  const key = hashText(`${rule} ${loss} ${groups}`);
  let draws = 0;
  const rng = () => (randomAt(key, draws++) + 0.5) / 2 ** 32;
  return Array.from({ length: years }, () =>
    new FleetSimulation(groupModelForRule(rule), loss, groups).simulateYear(rates, rng),
  );
}

type Rng = () => number;
const setBitIndexes = (set: number): readonly number[] =>
  [0, 1, 2, 3, 4, 5].filter((member) => hasBit(set, member));

class FleetSimulation {
  readonly #group: ProtectionGroupModel;
  readonly #loss: LossKind;
  readonly #groups: number;
  #down = 0;
  /** Maps a group's index to the bitmask of its destroyed segments. Intact groups have no entry. */
  readonly #damaged = new Map<number, number>();
  #lossCount = 0;

  constructor(group: ProtectionGroupModel, loss: LossKind, groups: number) {
    this.#group = group;
    this.#loss = loss;
    this.#groups = groups;
  }

  simulateYear(rates: AnnualFailureRates, rng: Rng): number {
    const { zones, segments } = this.#group;
    for (let at = 0; ;) {
      const repairable = [...this.#damaged].flatMap(([groupIndex, destroyed]) =>
        setBitIndexes(this.#repairableSegments(destroyed)).map(
          (segment) => [groupIndex, segment] as const,
        ),
      );
      const pickRandom = <T>(items: readonly T[]) => items[Math.floor(rng() * items.length)]!;
      const eventRates = [
        (zones - countBits(this.#down)) * rates.zonePerYear,
        countBits(this.#down) * rates.zoneBackPerYear,
        this.#groups * segments.length * rates.nodePerYear,
        repairable.length * rates.repairPerYear,
      ];
      const sums = eventRates.map((_, i) => eventRates.slice(0, i + 1).reduce((a, b) => a + b, 0));
      at -= Math.log(rng()) / sums[3]!;
      if (at > 1) return this.#lossCount;
      const chosen = rng() * sums[3]!;
      const eventKind = sums.findIndex((sum) => chosen < sum);
      if (eventKind === 0)
        this.#failZone(pickRandom(setBitIndexes(~this.#down & (2 ** zones - 1))));
      else if (eventKind === 1) this.#down ^= 1 << pickRandom(setBitIndexes(this.#down));
      else if (eventKind === 2)
        this.#failSegment(Math.floor(rng() * this.#groups), Math.floor(rng() * segments.length));
      else this.#rebuild(pickRandom(repairable));
    }
  }

  #repairableSegments(destroyed: number): number {
    const group = this.#group;
    const isDataLost = group.isLost('data', this.#down, destroyed);
    const canRepair = isDataLost || !group.isLost('reads', this.#down, destroyed);
    return canRepair ? destroyed & ~group.segmentsInZones(this.#down) : 0;
  }

  #isLost(down: number, destroyed: number): boolean {
    return this.#group.isLost(this.#loss, down, destroyed);
  }

  #failZone(zone: number): void {
    const next = this.#down | (1 << zone);
    const groups = [...this.#damaged.values(), ...(this.#damaged.size < this.#groups ? [0] : [])];
    if (groups.some((each) => !this.#isLost(this.#down, each) && this.#isLost(next, each)))
      this.#lossCount++;
    this.#down = next;
  }

  #failSegment(groupIndex: number, segment: number): void {
    const before = this.#damaged.get(groupIndex) ?? 0;
    const after = before | (1 << segment);
    this.#damaged.set(groupIndex, after);
    if (!this.#isLost(this.#down, before) && this.#isLost(this.#down, after)) this.#lossCount++;
  }

  #rebuild([groupIndex, segment]: readonly [number, number]): void {
    const left = (this.#damaged.get(groupIndex) ?? 0) & ~(1 << segment);
    if (left === 0) this.#damaged.delete(groupIndex);
    else this.#damaged.set(groupIndex, left);
  }
}
