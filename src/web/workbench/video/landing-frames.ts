import type { RunPlayer } from '../../../app/run/run-player.ts';
import { LifecycleTracker } from '../../../app/selectors/lifecycle-tracker.ts';
import { createLandingScene } from '../../../graphics/scene/landing/landing-scene.ts';
import { layoutLanding } from '../../../graphics/scene/landing/layout.ts';
import { interventionsUpTo } from '../../../scenario/run.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import { landingCaption } from '../../landing/landing-caption.ts';
import { deriveLandingState, type LandingState } from '../../landing/landing-state.ts';
import type { FrameBuilderOptions, VideoFrameBuilder } from './frame-builder.ts';

/**
 * Creates a frame builder that draws the landing page's picture of six segments, with its caption.
 */
export function createLandingFrameBuilder(
  player: RunPlayer,
  group: GroupId | null,
  options: FrameBuilderOptions,
): VideoFrameBuilder {
  const { size, theme, rateUs, measure } = options;
  const layout = layoutLanding(size.width, size.height);
  const tracker = new LifecycleTracker(player);
  const { frame } = createLandingScene(measure);
  let snapshot: LandingState | null = null;
  return (shownUs) => {
    const view = player.view();
    const lifecycles = tracker.current();
    if (snapshot?.view !== view || snapshot.lifecycles !== lifecycles)
      snapshot = deriveLandingState(view, lifecycles, group, { page: null, selectedLsn: null });
    const display = { theme, shownUs, rateUs, reducedMotion: false };
    const now = player.position();
    const interventions = interventionsUpTo(player.run(), now);
    const { headline } = landingCaption({
      ...snapshot,
      interventions,
      lostCommitCount: tracker.lostCommitCount(),
    });
    return {
      ...frame(snapshot.moment, layout, display),
      caption: headline,
      captionY: layout.captionY,
    };
  };
}
