import { type ClusterChoices, FrameReader, NO_CHOICES } from '../../../app/cluster/frame-reader.ts';
import type { OpenedValue } from '../../../app/sandbox/opened-choice.ts';
import { createClusterRenderer } from '../../../graphics/scene/cluster/cluster-picture.ts';
import { clusterViewportIn } from '../../../graphics/scene/cluster/viewport.ts';
import type { MeasureText } from '../../../graphics/scene/drawing/display-list.ts';
import type { Theme } from '../../../graphics/scene/theme/palettes.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import type { ElementSize } from '../../kit/hooks/use-element-size.ts';
import type { OffscreenPlayer } from './offscreen-player.ts';

/** What the frames of a video show. */
export interface FrameSpec {
  /** The playback rate, in simulated microseconds per second of video. */
  readonly rateUs: Micros;
  readonly size: ElementSize;
  readonly theme: Theme;
  /** True for the sandbox's picture of six segments; false for the full cluster diagram. */
  readonly hidesTools: boolean;
  readonly displayOptions: Omit<ClusterChoices, 'hover' | 'awaited' | 'opened'> & {
    readonly opened: OpenedValue;
  };
}

/** Below the picture are the clock and the sandbox's headline, or a two-line caption of an event. */
const MARGINS_PX = {
  sandbox: { top: 16, gap: 8, caption: 96 },
  workbench: { top: 8, gap: 0, caption: 116 },
};

/**
 * Returns a function that builds the frame for the player's current position. `shownUs` is the
 * simulated time, and `timeS` is the time in the video. `isPlaying` is false while the video rests
 * on a step. A frame's `captionY` is the top of the area reserved for its caption.
 */
export function createFrameBuilder(
  { player, presenter }: OffscreenPlayer,
  { rateUs, size, theme, hidesTools, displayOptions }: FrameSpec,
  measure: MeasureText,
) {
  const margins = MARGINS_PX[hidesTools ? 'sandbox' : 'workbench'];
  const captionY = size.height - margins.caption;
  const canvas = { widthPx: size.width, heightPx: size.height, isReadOnly: true };
  const viewport = clusterViewportIn(canvas, margins.top, captionY - margins.gap);
  const render = createClusterRenderer(measure);
  const reader = new FrameReader(player);
  const choices = { ...NO_CHOICES, ...displayOptions, opened: displayOptions.opened ?? null };
  return (shownUs: Micros, timeS: number, isPlaying: boolean) => {
    const screen = hidesTools ? presenter.screen() : null;
    const { model, display } = screen
      ? { model: screen.model, display: {} }
      : reader.read(choices, { isPlaying, rateUs, nowMs: timeS * 1_000 });
    const frame = { ...display, theme, shownUs, rateUs, isPlaying, reducedMotion: false };
    const { scene, dirty } = render(model, viewport, frame);
    return { scene, dirty, headline: screen?.caption.headline, captionY };
  };
}
