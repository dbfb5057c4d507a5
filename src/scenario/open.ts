import { createAuroraModel } from '../sim/aurora/aurora.ts';
import type { AuroraSystem } from '../sim/aurora/aurora-event.ts';
import type { World } from '../sim/aurora/view/view-actors.ts';
import { Kernel } from '../sim/engine/kernel/kernel.ts';
import { type LandmarkPredicate, Timeline } from '../sim/engine/timeline.ts';
import type { Run } from './run.ts';

/**
 * A run ready to be played from its beginning, with the landmarks that somebody wants. Throws when its
 * volume cannot be built: check runs first.
 */
export const createTimeline = (
  { scenario, seed, interventions }: Run,
  isLandmark?: LandmarkPredicate<AuroraSystem>,
): Timeline<AuroraSystem> =>
  new Timeline(
    createAuroraModel(scenario.config),
    seed,
    interventions,
    undefined,
    undefined,
    isLandmark,
  );

/** The same without a past to go back to: for whoever only looks on. */
export const createWorld = ({ scenario, seed, interventions }: Run): World =>
  new Kernel(createAuroraModel(scenario.config), seed, interventions);
