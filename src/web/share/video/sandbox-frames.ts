import { createClusterRenderer } from '../../../graphics/scene/cluster/cluster-picture.ts';
import { clusterViewportIn } from '../../../graphics/scene/cluster/viewport.ts';
import type { FrameBuilderOptions, VideoFrameBuilder } from './frame-builder.ts';
import type { OffscreenPlayer } from './offscreen-player.ts';

/** A video has no header, and only a headline below the picture. */
const MARGINS = { top: 16, bottom: 96 };

/** Creates a frame builder that draws the sandbox's picture, with its headline. */
export function createSandboxFrameBuilder(
  { presenter }: OffscreenPlayer,
  options: FrameBuilderOptions,
): VideoFrameBuilder {
  const { size, theme, rateUs, measure } = options;
  const canvas = { widthPx: size.width, heightPx: size.height, isReadOnly: true };
  const captionY = size.height - MARGINS.bottom;
  const viewport = clusterViewportIn(canvas, MARGINS.top, captionY - 8);
  const render = createClusterRenderer(measure);
  return (shownUs, _timeS, isPlaying) => {
    const { model, caption } = presenter.screen();
    const { scene, dirty } = render(model, viewport, {
      theme,
      shownUs,
      rateUs,
      isPlaying,
      reducedMotion: false,
    });
    return { scene, dirty, caption: caption.headline, captionY };
  };
}
