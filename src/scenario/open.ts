import { memoize } from '../base/memoize.ts';
import { createAuroraModel } from '../sim/aurora/aurora.ts';
import type { AuroraSystem } from '../sim/aurora/aurora-event.ts';
import type { World } from '../sim/aurora/view/view-actors.ts';
import { Kernel } from '../sim/engine/kernel/kernel.ts';
import { type LandmarkPredicate, Timeline } from '../sim/engine/timeline.ts';
import type { Run } from './run.ts';

/** A model has no state of a run, so simulations of the same settings share it and its caches. */
const modelOf = memoize(createAuroraModel);

/**
 * Creates a seekable timeline positioned at the start of a run. `isLandmark` selects events that
 * are never evicted from the event cache. Throws if the run's volume cannot be built, so validate
 * the run first.
 */
export const createTimeline = (
  { scenario, seed, interventions }: Run,
  isLandmark?: LandmarkPredicate<AuroraSystem>,
): Timeline<AuroraSystem> =>
  new Timeline(modelOf(scenario.config), seed, interventions, undefined, undefined, isLandmark);

/**
 * Creates a forward-only simulation of a run. Unlike `createTimeline`, it keeps no history to seek
 * back in.
 */
export const createWorld = ({ scenario, seed, interventions }: Run): World =>
  new Kernel(modelOf(scenario.config), seed, interventions);
