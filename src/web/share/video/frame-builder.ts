import type {
  DirtyLayers,
  MeasureText,
  Scene,
} from '../../../graphics/scene/drawing/display-list.ts';
import type { Theme } from '../../../graphics/scene/theme/palettes.ts';
import type { ElementSize } from '../../kit/hooks/use-element-size.ts';

/** The content of one video frame. */
export interface VideoFrameContent {
  readonly scene: Scene;
  readonly dirty: DirtyLayers;
  /** The caption text. `captionY` is the top of the area reserved for it. */
  readonly caption: string;
  readonly captionY: number;
}

/**
 * Builds the frame for the player's current position. `shownUs` is the simulated time, and `timeS`
 * is the time in the video. `isPlaying` is false while the video rests on a step.
 */
export type VideoFrameBuilder = (
  shownUs: number,
  timeS: number,
  isPlaying: boolean,
) => VideoFrameContent;

/** The options shared by all frame builders. */
export interface FrameBuilderOptions {
  readonly size: ElementSize;
  readonly theme: Theme;
  /** The playback rate, in simulated microseconds per second of video. */
  readonly rateUs: number;
  readonly measure: MeasureText;
}
