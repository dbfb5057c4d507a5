import type { DirtyLayers, MeasureText, Scene } from '../../../graphics/scene/drawing/display.ts';
import type { Theme } from '../../../graphics/scene/theme/palettes.ts';
import type { Size } from '../hooks/use-element-size.ts';

/** One moment as it is filmed. */
export interface Shot {
  readonly scene: Scene;
  readonly dirty: DirtyLayers;
  /** What is said of it, and where there is room for that. */
  readonly sentence: string;
  readonly captionY: number;
}

/** Makes the picture of the present moment. `timeS`: the time in the video. */
export type Shoot = (shownUs: number, timeS: number) => Shot;

/** What every kind of picture is made for. */
export interface ShotSetting {
  readonly size: Size;
  readonly theme: Theme;
  /** Simulated time that passes in a second of the video. */
  readonly rateUs: number;
  readonly measure: MeasureText;
}
