import { type ClusterChoices, FrameReader, NO_CHOICES } from '../../../app/frames/frame-reader.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import { createClusterRenderer } from '../../../graphics/scene/cluster/cluster-picture.ts';
import { clusterViewportIn } from '../../../graphics/scene/cluster/viewport.ts';
import type { FrameBuilderOptions, VideoFrameBuilder } from './frame-builder.ts';
import { createLatestCaptionReader } from './latest-caption.ts';

/** The height reserved for a two-line caption and the clock. */
const CAPTION_HEIGHT_PX = 116;

/** The choices that a video takes from the workbench. */
export type WorkbenchDisplayOptions = Omit<ClusterChoices, 'hover' | 'awaited'>;

/**
 * Creates a frame builder that draws the full cluster diagram, captioned with the latest notable
 * event.
 */
export function createClusterFrameBuilder(
  player: RunPlayer,
  displayOptions: WorkbenchDisplayOptions,
  { size, theme, rateUs, measure }: FrameBuilderOptions,
): VideoFrameBuilder {
  const captionY = size.height - CAPTION_HEIGHT_PX;
  const canvas = { widthPx: size.width, heightPx: size.height, isReadOnly: true };
  const viewport = clusterViewportIn(canvas, 8, captionY);
  const choices = { ...NO_CHOICES, ...displayOptions };
  const reader = new FrameReader(player);
  const render = createClusterRenderer(measure);
  const latestCaption = createLatestCaptionReader(player);
  const playback = { isPlaying: true, rateUs };
  return (shownUs, timeS) => {
    const { model, display } = reader.read(choices, { ...playback, nowMs: timeS * 1_000 });
    const frame = { ...display, ...playback, theme, shownUs, reducedMotion: false };
    const { scene, dirty } = render(model, viewport, frame);
    return { scene, dirty, caption: latestCaption(), captionY };
  };
}
