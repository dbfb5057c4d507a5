import { sceneColors } from '../theme/scene-colors.ts';
import type { Scene } from './display-list.ts';
import { Pen } from './pen.ts';
import type { Viewport } from './picture.ts';

/** Viewports narrower than this get the phone layout. */
export const NARROW_VIEWPORT_PX = 560;

/** Creates a scene that fills the viewport, and a pen for each of its three layers. */
export function createSceneLayers({ theme, measure, widthPx, heightPx }: Viewport) {
  const colors = sceneColors(theme);
  const createPen = () => new Pen(colors, measure);
  const [ground, actors, front] = [createPen(), createPen(), createPen()];
  const scene: Scene = {
    width: widthPx,
    height: heightPx,
    background: colors.stage,
    ground: ground.items,
    actors: actors.items,
    front: front.items,
  };
  return { ground, actors, front, scene };
}
