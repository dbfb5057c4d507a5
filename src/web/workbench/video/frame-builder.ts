import type {
  DirtyLayers,
  MeasureText,
  Scene,
} from '../../../graphics/scene/drawing/display-list.ts';
import type { Theme } from '../../../graphics/scene/theme/palettes.ts';
import type { ElementSize } from '../hooks/use-element-size.ts';

/** One moment as it is filmed. */
export interface VideoFrameContent {
  readonly scene: Scene;
  readonly dirty: DirtyLayers;
  /** What is said of it, and where there is room for that. */
  readonly caption: string;
  readonly captionY: number;
}

/** Makes the picture of the present moment. `timeS`: the time in the video. */
export type VideoFrameBuilder = (shownUs: number, timeS: number) => VideoFrameContent;

/** What every kind of picture is made for. */
export interface FrameBuilderOptions {
  readonly size: ElementSize;
  readonly theme: Theme;
  /** Simulated time that passes in a second of the video. */
  readonly rateUs: number;
  readonly measure: MeasureText;
}
