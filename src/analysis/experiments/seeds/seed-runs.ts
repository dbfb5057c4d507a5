import { withStallLink } from '../../../scenario/links/stall-link.ts';
import type { Run } from '../../../scenario/run.ts';
import { createAuroraModel } from '../../../sim/aurora/aurora.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import { Kernel } from '../../../sim/engine/kernel/kernel.ts';
import { StallError } from '../../../sim/engine/stall.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import {
  emptyLatencyHistograms,
  LatencyCollector,
  type LatencyHistograms,
  mergeLatencyHistograms,
  simulationEndUs,
  type TimeSlices,
} from '../../history/metrics/latency-histograms.ts';
import type { Experiment } from '../experiment.ts';

/** So many, from the first on: whoever asks again gets the same. */
export const MAX_SEEDS = 1_000;

/** One run, and the stretch of it that is counted. */
export interface MultiSeedSetup {
  readonly run: Run;
  readonly slices: TimeSlices;
}

/** What some seeds came to. */
export interface MultiSeedResult {
  readonly spread: LatencyHistograms;
  /** Commits that were not answered when their run ended. */
  readonly waiting: number;
  /** By time of an act: in how many seeds there was nothing for it to do. */
  readonly refused: ReadonlyMap<Micros, number>;
  /** Seeds whose run contradicted itself. Nothing of them is counted from there on. */
  readonly broken: number;
}

/** What one run does on many seeds. */
export const MULTI_SEED_EXPERIMENT: Experiment<MultiSeedSetup, MultiSeedResult, MultiSeedResult> = {
  id: 'seeds',
  jobCount: () => MAX_SEEDS,
  runBatch: runSeeds,
  initialResult: ({ slices }) => ({
    spread: emptyLatencyHistograms(slices),
    waiting: 0,
    refused: new Map(),
    broken: 0,
  }),
  merge: ({ spread, ...accumulated }, batch) => {
    // It is large, and added to in place.
    mergeLatencyHistograms(spread, batch.spread);
    const refused = new Map(accumulated.refused);
    for (const [timeUs, seeds] of batch.refused)
      refused.set(timeUs, (refused.get(timeUs) ?? 0) + seeds);
    const waiting = accumulated.waiting + batch.waiting;
    return { spread, refused, waiting, broken: accumulated.broken + batch.broken };
  },
};

/** Carries a run out on the seeds from one to another, both included. */
function runSeeds({ run, slices }: MultiSeedSetup, from: number, to: number): MultiSeedResult {
  const { scenario, interventions } = run;
  const model = createAuroraModel(scenario.config);
  const spread = emptyLatencyHistograms(slices);
  const refused = new Map<Micros, number>();
  const untilUs = simulationEndUs(slices);
  // What is done after the stretch is no part of it.
  const acts = interventions.filter(({ at }) => at.timeUs <= slices.toUs);
  let waiting = 0;
  let broken = 0;
  for (let seed = from; seed <= to; seed++) {
    const collector = new LatencyCollector(slices, spread);
    const refusals = new RefusedActTracker();
    try {
      runUntil(new Kernel(model, seed, acts), untilUs, [collector, refusals]);
    } catch (error) {
      if (error instanceof StallError) throw withStallLink(error, { ...run, seed });
      broken++;
    }
    waiting += collector.finish();
    for (const timeUs of refusals.refusedTimes())
      refused.set(timeUs, (refused.get(timeUs) ?? 0) + 1);
  }
  return { spread, waiting, refused, broken };
}

function runUntil(
  world: World,
  untilUs: Micros,
  observers: readonly { read(event: AuroraEvent): void }[],
): void {
  for (let next = world.nextUs(); next !== null && next <= untilUs; next = world.nextUs()) {
    const event = world.step();
    if (event === null) break;
    for (const observer of observers) observer.read(event);
  }
}

/** Whether those to whom acts are addressed had something to do. */
class RefusedActTracker {
  /** By time of the act. */
  readonly #accepted = new Map<Micros, boolean>();
  #lastActUs: Micros | null = null;

  read({ timeUs, envelope, accepted }: AuroraEvent): void {
    if (envelope.type === 'INTERVENTION') this.#lastActUs = timeUs;
    else if (envelope.from === 'outside' && envelope.sentUs === this.#lastActUs)
      this.#accepted.set(timeUs, accepted || (this.#accepted.get(timeUs) ?? false));
  }

  refusedTimes(): readonly Micros[] {
    return [...this.#accepted].flatMap(([timeUs, accepted]) => (accepted ? [] : [timeUs]));
  }
}
