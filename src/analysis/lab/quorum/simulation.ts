import type { Mutable } from '../../../sim/engine/mutable.ts';
import { hashText, randomAt } from '../../../sim/engine/random/keyed-random.ts';
import type { QuorumRuleId } from '../rules/quorum-rule.ts';
import type { AnnualFailureRates } from './failure-rates.ts';
import type { GroupLossExposure } from './fleet-risk.ts';
import {
  countBits,
  groupModelForRule,
  LOSS_KINDS,
  type LossKind,
  mapLossKinds,
  type ProtectionGroupModel,
} from './group-model.ts';

/**
 * Statistics from simulating one group. They are weighted sums, so the observations of several jobs
 * can be added together.
 */
export interface GroupObservations {
  /** The simulated time in years, weighted by the likelihood ratio. */
  readonly years: number;
  /**
   * Time totals in years and loss counts, indexed by kind of loss and then by the number of zones
   * down. They have not yet been divided by `years`.
   */
  readonly exposures: Readonly<Record<LossKind, readonly GroupLossExposure[]>>;
}

export const emptyObservations = (rule: QuorumRuleId): GroupObservations => {
  const { zones } = groupModelForRule(rule);
  const none = { well: 0, lost: 0, byNodePerYear: 0, byZonePerYear: 0 };
  const exposures = mapLossKinds(() => Array.from({ length: zones + 1 }, () => ({ ...none })));
  return { years: 0, exposures };
};

export const mergeObservations = (
  a: GroupObservations,
  b: GroupObservations,
): GroupObservations => ({
  years: a.years + b.years,
  exposures: mapLossKinds((loss) =>
    a.exposures[loss].map((each, i) => addExposures(each, b.exposures[loss][i] ?? each)),
  ),
});

const addExposures = (a: GroupLossExposure, b: GroupLossExposure): GroupLossExposure => ({
  well: a.well + b.well,
  lost: a.lost + b.lost,
  byNodePerYear: a.byNodePerYear + b.byNodePerYear,
  byZonePerYear: a.byZonePerYear + b.byZonePerYear,
});

/**
 * Simulates `cycles` cycles of one group, each from the healthy state back to the healthy state,
 * independently of the Markov chain. Failures are made more likely than they really are, and each
 * observation is weighted by the likelihood ratio to compensate (balanced failure biasing). Time
 * advances by the mean holding time, which needs no logarithm, so results are bit-identical on
 * every platform.
 */
export function simulateGroupFailures(
  rule: QuorumRuleId,
  rates: AnnualFailureRates,
  job: number,
  cycles: number,
): GroupObservations {
  const simulation = new GroupSimulation(rule, rates, job);
  for (let cycle = 0; cycle < cycles; cycle++) simulation.runCycle();
  return simulation.observations;
}

/**
 * If the probability that the next event is a failure is below this threshold, it is raised to
 * `BIASED_FAILURE_PROBABILITY`.
 */
const BIAS_THRESHOLD = 0.25;
const BIASED_FAILURE_PROBABILITY = 0.5;

/**
 * The zones and segments (as bitmasks) that can fail next, or those that can recover next, with
 * their total rate.
 */
interface EnabledTransitions {
  readonly zones: number;
  readonly segments: number;
  readonly perYear: number;
  readonly zoneProbability: number;
}

function enabledTransitions(
  zones: number,
  zonePerYear: number,
  segments: number,
  segmentPerYear: number,
): EnabledTransitions {
  const zonesPerYear = countBits(zones) * zonePerYear;
  const perYear = zonesPerYear + countBits(segments) * segmentPerYear;
  return { zones, segments, perYear, zoneProbability: zonesPerYear / perYear };
}

class GroupSimulation {
  readonly observations: Mutable<GroupObservations>;
  readonly #group: ProtectionGroupModel;
  readonly #rates: AnnualFailureRates;
  readonly #key: number;
  readonly #allZones: number;
  readonly #allSegments: number;
  #draws = 0;
  /**
   * The likelihood ratio of the current cycle: its true probability divided by its probability
   * under biased sampling.
   */
  #weight = 1;
  #down = 0;
  #destroyed = 0;

  constructor(rule: QuorumRuleId, rates: AnnualFailureRates, job: number) {
    const group = groupModelForRule(rule);
    this.#group = group;
    this.#rates = rates;
    this.#key = hashText(`${rule} ${job}`);
    this.observations = emptyObservations(rule);
    this.#allZones = 2 ** group.zones - 1;
    this.#allSegments = 2 ** group.segments.length - 1;
  }

  runCycle(): void {
    this.#weight = 1;
    do this.#step();
    while (this.#down !== 0 || this.#destroyed !== 0);
  }

  #step(): void {
    const [down, destroyed] = [this.#down, this.#destroyed];
    const { nodePerYear, zonePerYear, zoneBackPerYear, repairPerYear } = this.#rates;
    const isDataLost = this.#group.isLost('data', down, destroyed);
    const canRepair = isDataLost || !this.#group.isLost('reads', down, destroyed);
    const repairable = canRepair ? destroyed & ~this.#group.segmentsInZones(down) : 0;
    const recovering = enabledTransitions(down, zoneBackPerYear, repairable, repairPerYear);
    const [zonesUp, segmentsLeft] = [this.#allZones & ~down, this.#allSegments & ~destroyed];
    const failing = enabledTransitions(zonesUp, zonePerYear, segmentsLeft, nodePerYear);
    const perYear = failing.perYear + recovering.perYear;
    this.#advanceTime(1 / perYear);

    const probability = failing.perYear / perYear;
    // Once data is lost, there is no worse state to bias toward.
    const isBiased = !isDataLost && probability < BIAS_THRESHOLD;
    if (this.#sampleBiased(probability, isBiased ? BIASED_FAILURE_PROBABILITY : probability)) {
      this.#toggle(failing, !isDataLost && (isBiased || probability === 1));
      this.#recordLosses(down, destroyed);
    } else this.#toggle(recovering, false);
  }

  /**
   * Fails or recovers one randomly chosen zone or segment. When biased, every candidate is equally
   * likely, regardless of its rate.
   */
  #toggle({ zones, segments, zoneProbability }: EnabledTransitions, isBiased: boolean): void {
    const uniformProbability = countBits(zones) / (countBits(zones) + countBits(segments));
    if (this.#sampleBiased(zoneProbability, isBiased ? uniformProbability : zoneProbability))
      this.#down ^= this.#pickRandomBit(zones);
    else this.#destroyed ^= this.#pickRandomBit(segments);
  }

  #advanceTime(years: number): void {
    const weighted = years * this.#weight;
    this.observations.years += weighted;
    for (const loss of LOSS_KINDS) {
      const isLost = this.#group.isLost(loss, this.#down, this.#destroyed);
      this.#addExposure(loss, this.#down, isLost ? 'lost' : 'well', weighted);
    }
  }

  /**
   * Records the losses that the latest transition caused. `down` and `destroyed` describe the state
   * before it.
   */
  #recordLosses(down: number, destroyed: number): void {
    const cause = this.#down === down ? 'byNodePerYear' : 'byZonePerYear';
    for (const loss of LOSS_KINDS)
      if (
        this.#group.isLost(loss, this.#down, this.#destroyed) &&
        !this.#group.isLost(loss, down, destroyed)
      )
        this.#addExposure(loss, down, cause, this.#weight);
  }

  #addExposure(
    loss: LossKind,
    down: number,
    field: keyof GroupLossExposure,
    weighted: number,
  ): void {
    const exposure: Mutable<GroupLossExposure> | undefined =
      this.observations.exposures[loss][countBits(down)];
    if (exposure) exposure[field] += weighted;
  }

  #random(): number {
    return randomAt(this.#key, this.#draws++) / 2 ** 32;
  }

  /**
   * Samples an event with `biasedProbability`, and adjusts the weight to correct for its true
   * `probability`.
   */
  #sampleBiased(probability: number, biasedProbability: number): boolean {
    const occurs = this.#random() < biasedProbability;
    this.#weight *= occurs
      ? probability / biasedProbability
      : (1 - probability) / (1 - biasedProbability);
    return occurs;
  }

  #pickRandomBit(mask: number): number {
    let left = mask;
    for (let skip = Math.floor(this.#random() * countBits(mask)); skip > 0; skip--)
      left &= left - 1;
    return left & -left;
  }
}
