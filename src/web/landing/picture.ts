import type { MeasureText } from '../../graphics/scene/drawing/display-list.ts';
import type { HitTarget, Picture } from '../../graphics/scene/drawing/picture.ts';
import { describeLandingScene } from '../../graphics/scene/landing/description.ts';
import type {
  LandingDisplayOptions,
  LandingMoment,
} from '../../graphics/scene/landing/landing-moment.ts';
import {
  createLandingScene,
  hostsInSlotOrder,
} from '../../graphics/scene/landing/landing-scene.ts';
import type { LandingLayout } from '../../graphics/scene/landing/layout.ts';
import { sixLogsPicture } from '../../graphics/scene/six-logs/six-logs.ts';
import { clickActionFor } from '../../scenario/acts/click-action.ts';
import { powerToggleTargets } from './hit-targets.ts';
import type { LandingScreen } from './landing-screen.ts';
import { type RecordOriginTarget, recordOriginTargets } from './record-origins.ts';

export type LandingHitTarget = HitTarget | RecordOriginTarget;

/** Returns a function that renders the six-node picture and its hit targets. */
export function createLandingPicture(measure: MeasureText) {
  const { frame } = createLandingScene(measure);
  let cached: Pick<Picture<LandingHitTarget>, 'hitTargets' | 'description'> = { hitTargets: [] };
  return (
    moment: LandingMoment,
    layout: LandingLayout,
    displayOptions: LandingDisplayOptions,
  ): Picture<LandingHitTarget> => {
    const rendered = frame(moment, layout, displayOptions);
    if (rendered.dirty.actors) {
      const hosts = hostsInSlotOrder(moment);
      const originHits = moment.stepping || moment.page ? recordOriginTargets(moment, layout) : [];
      const hitTargets = [...powerToggleTargets(moment, hosts, layout), ...originHits];
      cached = { hitTargets, description: describeLandingScene(moment, hosts) };
    }
    return { ...rendered, ...cached };
  };
}

/** Returns a function that renders a screen's picture: the six nodes or, in recovery, their logs. */
export function createScreenPicture(measure: MeasureText) {
  let drawNodes: ReturnType<typeof createLandingPicture> | null = null;
  return (
    { moment, logs }: Pick<LandingScreen, 'moment' | 'logs'>,
    layout: LandingLayout,
    displayOptions: LandingDisplayOptions,
  ): Picture<LandingHitTarget> => {
    if (logs) {
      // The logs paint over the layers that the other renderer has cached.
      drawNodes = null;
      return sixLogsPicture(logs, layout, displayOptions.theme, measure, (id) =>
        clickActionFor(moment.view, id),
      );
    }
    drawNodes ??= createLandingPicture(measure);
    return drawNodes(moment, layout, displayOptions);
  };
}
