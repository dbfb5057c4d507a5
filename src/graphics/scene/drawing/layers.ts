import { sceneColors } from '../theme/scene-colors.ts';
import type { Scene } from './display-list.ts';
import { Pen } from './pen.ts';
import type { Viewport } from './picture.ts';

/** In less room than this a view's picture is a phone's. */
export const NARROW_VIEWPORT_PX = 560;

/** A pen for each layer of a picture that fills a room, and the scene that they draw. */
export function createSceneLayers({ theme, measure, widthPx, heightPx }: Viewport) {
  const colors = sceneColors(theme);
  const [ground, actors, front] = [
    new Pen(colors, measure),
    new Pen(colors, measure),
    new Pen(colors, measure),
  ];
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
