import { withStallLink } from '../../../scenario/links/stall-link.ts';
import type { Run } from '../../../scenario/run.ts';
import { createAuroraModel } from '../../../sim/aurora/aurora.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-happening.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import { Kernel } from '../../../sim/engine/kernel/kernel.ts';
import { StallError } from '../../../sim/engine/stall.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import {
  addSpread,
  emptySpread,
  playedUntilUs,
  type SeedSpread,
  type Slices,
  SpreadReader,
} from '../../history/metrics/seed-spread.ts';
import type { Experiment } from '../experiment.ts';

/** So many, from the first on: whoever asks again gets the same. */
export const MAX_SEEDS = 1_000;

/** One run, and the stretch of it that is counted. */
export interface SeedSetup {
  readonly run: Run;
  readonly slices: Slices;
}

/** What some seeds came to. */
export interface SeedBatch {
  readonly spread: SeedSpread;
  /** Commits that were not answered when their run ended. */
  readonly waiting: number;
  /** By time of an act: in how many seeds there was nothing for it to do. */
  readonly refused: ReadonlyMap<Micros, number>;
  /** Seeds whose run contradicted itself. Nothing of them is counted from there on. */
  readonly broken: number;
}

/** What one run does on many seeds. */
export const MANY_SEEDS: Experiment<SeedSetup, SeedBatch, SeedBatch> = {
  id: 'seeds',
  size: () => MAX_SEEDS,
  carryOut: runSeeds,
  begin: ({ slices }) => ({
    spread: emptySpread(slices),
    waiting: 0,
    refused: new Map(),
    broken: 0,
  }),
  add: ({ spread, ...accumulated }, batch) => {
    // It is large, and added to in place.
    addSpread(spread, batch.spread);
    const refused = new Map(accumulated.refused);
    for (const [timeUs, seeds] of batch.refused)
      refused.set(timeUs, (refused.get(timeUs) ?? 0) + seeds);
    const waiting = accumulated.waiting + batch.waiting;
    return { spread, refused, waiting, broken: accumulated.broken + batch.broken };
  },
};

/** Carries a run out on the seeds from one to another, both included. */
function runSeeds({ run, slices }: SeedSetup, from: number, to: number): SeedBatch {
  const { scenario, interventions } = run;
  const model = createAuroraModel(scenario.config);
  const spread = emptySpread(slices);
  const refused = new Map<Micros, number>();
  const untilUs = playedUntilUs(slices);
  // What is done after the stretch is no part of it.
  const acts = interventions.filter(({ at }) => at.timeUs <= slices.toUs);
  let waiting = 0;
  let broken = 0;
  for (let seed = from; seed <= to; seed++) {
    const reader = new SpreadReader(slices, spread);
    const replies = new Replies();
    try {
      playUntil(new Kernel(model, seed, acts), untilUs, [reader, replies]);
    } catch (error) {
      if (error instanceof StallError) throw withStallLink(error, { ...run, seed });
      broken++;
    }
    waiting += reader.finish();
    for (const timeUs of replies.refused()) refused.set(timeUs, (refused.get(timeUs) ?? 0) + 1);
  }
  return { spread, waiting, refused, broken };
}

function playUntil(
  world: World,
  untilUs: Micros,
  readers: readonly { read(event: AuroraEvent): void }[],
): void {
  for (let next = world.nextUs(); next !== null && next <= untilUs; next = world.nextUs()) {
    const event = world.step();
    if (event === null) break;
    for (const reader of readers) reader.read(event);
  }
}

/** Whether those to whom acts are addressed had something to do. */
class Replies {
  /** By time of the act. */
  readonly #accepted = new Map<Micros, boolean>();
  #acted: Micros | null = null;

  read({ timeUs, envelope, accepted }: AuroraEvent): void {
    if (envelope.type === 'INTERVENTION') this.#acted = timeUs;
    else if (envelope.from === 'outside' && envelope.sentUs === this.#acted)
      this.#accepted.set(timeUs, accepted || (this.#accepted.get(timeUs) ?? false));
  }

  refused(): readonly Micros[] {
    return [...this.#accepted].flatMap(([timeUs, accepted]) => (accepted ? [] : [timeUs]));
  }
}
