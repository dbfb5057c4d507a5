import type { MeasureText } from '../../graphics/scene/drawing/display.ts';
import type { HitTarget, Picture } from '../../graphics/scene/drawing/picture.ts';
import { describeLandingScene } from '../../graphics/scene/landing/described.ts';
import type { LandingLayout } from '../../graphics/scene/landing/layout.ts';
import type {
  LandingDisplayOptions,
  LandingMoment,
} from '../../graphics/scene/landing/simple-moment.ts';
import { createLandingScene, hostsInSlotOrder } from '../../graphics/scene/landing/simple-scene.ts';
import { powerToggleTargets } from './machines.ts';
import type { Origin } from './stepping/origins.ts';
import type { Stepping } from './stepping/stepping.ts';

export type LandingHitTarget = HitTarget | Origin;

/** Makes pictures of the simple stage. `steps`: what only those need who go step by step, while somebody does. */
export function createLandingPicture(measure: MeasureText) {
  const { frame } = createLandingScene(measure);
  let made: Pick<Picture<LandingHitTarget>, 'hitTargets' | 'description'> = { hitTargets: [] };
  return (
    moment: LandingMoment,
    layout: LandingLayout,
    displayOptions: LandingDisplayOptions,
    steps?: Pick<Stepping, 'origins' | 'drawPage'>,
  ): Picture<LandingHitTarget> => {
    const drawn = frame(moment, layout, displayOptions, steps?.drawPage);
    if (drawn.dirty.actors) {
      const hosts = hostsInSlotOrder(moment);
      const originHits = steps?.origins(moment, layout) ?? [];
      const hitTargets = [...powerToggleTargets(moment, hosts, layout, measure), ...originHits];
      made = { hitTargets, description: describeLandingScene(moment, hosts) };
    }
    return { ...drawn, ...made };
  };
}
