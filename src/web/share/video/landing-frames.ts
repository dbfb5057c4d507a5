import { deriveClusterModel } from '../../../analysis/cluster-model/cluster-model.ts';
import { createLogScale } from '../../../analysis/cluster-model/log-scale.ts';
import type { ClusterModel } from '../../../analysis/cluster-model/model.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import { LifecycleTracker } from '../../../app/selectors/lifecycle-tracker.ts';
import { createClusterRenderer } from '../../../graphics/scene/cluster/cluster-picture.ts';
import { interventionsUpTo } from '../../../scenario/run.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import { landingCaption } from '../../landing/landing-caption.ts';
import {
  deriveLandingState,
  type LandingState,
  livePictureOptions,
} from '../../landing/landing-state.ts';
import { layoutPage } from '../../landing/page-layout.ts';
import type { FrameBuilderOptions, VideoFrameBuilder } from './frame-builder.ts';

/** A video has no header, and only a headline below the picture. */
const MARGINS = { top: 16, bottom: 96 };

/** Creates a frame builder that draws the landing page's picture, with its headline. */
export function createLandingFrameBuilder(
  player: RunPlayer,
  group: GroupId | null,
  options: FrameBuilderOptions,
): VideoFrameBuilder {
  const { size, theme, rateUs, measure } = options;
  const canvas = { widthPx: size.width, heightPx: size.height, isReadOnly: true };
  const { viewport, captionY } = layoutPage(canvas, () => MARGINS);
  const tracker = new LifecycleTracker(player);
  const render = createClusterRenderer(measure);
  const logScale = createLogScale();
  let shown: { state: LandingState; model: ClusterModel } | null = null;
  return (shownUs) => {
    const view = player.view();
    const lsnsPerColumn = logScale(view, rateUs, true);
    if (shown?.state.view !== view) {
      const state = deriveLandingState(player, tracker, group);
      shown = {
        state,
        model: deriveClusterModel(state, { ...livePictureOptions(state), lsnsPerColumn }),
      };
    }
    const { headline } = landingCaption({
      ...shown.state,
      interventions: interventionsUpTo(player.run(), player.position()),
      lostCommitCount: tracker.lostCommitCount(),
    });
    const display = { theme, shownUs, rateUs, isPlaying: true, reducedMotion: false };
    const { scene, dirty } = render(shown.model, viewport, display);
    return { scene, dirty, caption: headline, captionY };
  };
}
