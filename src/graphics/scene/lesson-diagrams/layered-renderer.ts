import { deepEqual } from '../../../base/json-values.ts';
import { areSameInputs, createMemo } from '../../../base/memoize.ts';
import type { FrameDisplay } from '../cluster/display.ts';
import type { DisplayItem, MeasureText, Rect } from '../drawing/display-list.ts';
import { Pen } from '../drawing/pen.ts';
import type { HitTarget } from '../drawing/picture.ts';
import { sceneColors } from '../theme/scene-colors.ts';
import type { DiagramPicture, DiagramRenderer } from './diagram.ts';
import type { QuestionViewport } from './question-viewport.ts';

/**
 * The callbacks that produce a layered picture. `drawSettled` and `drawFront` run on every frame;
 * the others run only when the data, viewport, or theme changes.
 */
interface LayerCallbacks<Data, Layout> {
  layout(data: Data, viewport: QuestionViewport): Layout;
  /** Draws the background layer, which changes only when the layout does. */
  drawGround?(pen: Pen, layout: Layout, viewport: QuestionViewport): void;
  /** Draws the middle layer, which any simulation event may change. */
  drawActors?(pen: Pen, layout: Layout, data: Data): void;
  /**
   * Draws the finished parts of an animation, which depend on the displayed time but rarely change.
   * They join the middle layer, in which only the items that change are repainted.
   */
  drawSettled?(pen: Pen, layout: Layout, display: FrameDisplay): void;
  /** Draws the top layer, which is animated between events. */
  drawFront?(pen: Pen, layout: Layout, data: Data, display: FrameDisplay): void;
  hitTargets?(layout: Layout, data: Data): readonly HitTarget[];
  boxes?(layout: Layout, data: Data): Readonly<Record<string, Rect>>;
  describe(data: Data, layout: Layout): string;
  /**
   * Lists everything that `drawGround` depends on, apart from the viewport and the theme. It is then
   * called only if one of these values changes. This pays off if there are events in every frame.
   */
  groundInputs?(layout: Layout): readonly unknown[];
  /** Like `groundInputs`, for `layout`. */
  layoutInputs?(data: Data): readonly unknown[];
  /** Like `groundInputs`, for `drawActors`, `hitTargets`, `boxes` and `describe`. */
  actorInputs?(layout: Layout, data: Data): readonly unknown[];
}

type Layer = readonly DisplayItem[];
type Actors = Pick<DiagramPicture, 'hitTargets' | 'boxes'> & { items: Layer; description: string };

/** The renderer caches the `ground` and `actors` layers. */
export function createLayeredRenderer<Data, Layout>(
  measure: MeasureText,
  callbacks: LayerCallbacks<Data, Layout>,
): DiagramRenderer<Data> {
  const cache = {
    layout: createMemo<Layout>(),
    ground: createMemo<Layer>(),
    actors: createMemo<Actors>(),
    all: createMemo<{ layout: Layout; ground: Layer; actors: Actors }>(),
    middle: createMemo<Layer>(),
  };
  let shown:
    | { frame: readonly unknown[]; ground: Layer; settled: Layer; middle: Layer }
    | undefined;
  return (data, viewport, display) => {
    const colors = sceneColors(display.theme);
    const key = (inputs: readonly unknown[] = [data]) => [viewport, colors, ...inputs];
    const canReuse = areSameInputs(shown?.frame, key([]));
    const drawLayer = (draw: (pen: Pen) => void, previous?: Layer): Layer => {
      const pen = new Pen(colors, measure);
      draw(pen);
      // Most events leave a layer unchanged. Reusing the previous array prevents a repaint.
      return previous && canReuse && deepEqual(previous, pen.items) ? previous : pen.items;
    };
    const { layout, ground, actors } = cache.all(key(), () => {
      const layout = cache.layout(key(callbacks.layoutInputs?.(data)), () =>
        callbacks.layout(data, viewport),
      );
      const ground = cache.ground(key(callbacks.groundInputs?.(layout)), (previous) =>
        drawLayer((pen) => callbacks.drawGround?.(pen, layout, viewport), previous),
      );
      const actors = cache.actors(key(callbacks.actorInputs?.(layout, data)), (previous) => ({
        items: drawLayer((pen) => callbacks.drawActors?.(pen, layout, data), previous?.items),
        hitTargets: callbacks.hitTargets?.(layout, data) ?? [],
        boxes: callbacks.boxes?.(layout, data) ?? {},
        description: callbacks.describe(data, layout),
      }));
      return { layout, ground, actors };
    });
    const { items, ...entities } = actors;
    const settled = drawLayer(
      (pen) => callbacks.drawSettled?.(pen, layout, display),
      shown?.settled,
    );
    const middle = cache.middle([items, settled], () => items.concat(settled));
    const front = drawLayer((pen) => callbacks.drawFront?.(pen, layout, data, display));
    const dirty = {
      ground: ground !== shown?.ground,
      actors: middle !== shown?.middle,
      front: true,
    };
    shown = { frame: key([]), ground, settled, middle };
    const size = { width: viewport.widthPx, height: viewport.heightPx, background: colors.stage };
    return { ...entities, dirty, scene: { ...size, ground, actors: middle, front } };
  };
}
