import type { DisplayItem, MeasureText, Rect } from '../../graphics/scene/drawing/display-list.ts';
import { Pen } from '../../graphics/scene/drawing/pen.ts';
import type { HitTarget } from '../../graphics/scene/drawing/picture.ts';
import { areItemListsEqual } from '../../graphics/scene/drawing/same-items.ts';
import type { LandingDisplayOptions } from '../../graphics/scene/landing/landing-moment.ts';
import type { QuestionViewport } from '../../graphics/scene/lesson-diagrams/question-viewport.ts';
import { sceneColors } from '../../graphics/scene/theme/scene-colors.ts';
import type { QuestionMoment, QuestionPicture, QuestionRenderer } from './question.ts';

/**
 * The callbacks that produce a layered picture. `drawFront` runs on every frame; the others run
 * only when the moment, viewport, or theme changes.
 */
interface LayerCallbacks<Layout> {
  /** Computes the layout that is passed to the other callbacks. */
  layout(moment: QuestionMoment, viewport: QuestionViewport): Layout;
  /** Draws the background layer, which changes only when the layout does. */
  drawGround(pen: Pen, layout: Layout, viewport: QuestionViewport): void;
  /** Draws the middle layer, which any simulation event may change. */
  drawActors(pen: Pen, layout: Layout, moment: QuestionMoment, viewport: QuestionViewport): void;
  /** Draws the top layer, which is animated between events. */
  drawFront(pen: Pen, layout: Layout, moment: QuestionMoment, display: LandingDisplayOptions): void;
  hitTargets(
    layout: Layout,
    moment: QuestionMoment,
    viewport: QuestionViewport,
  ): readonly HitTarget[];
  boxes(layout: Layout, moment: QuestionMoment): Readonly<Record<string, Rect>>;
  /** Returns a description of the picture for screen readers. */
  describe(moment: QuestionMoment, layout: Layout): string;
}

interface CachedLayers<Layout>
  extends Pick<QuestionPicture, 'hitTargets' | 'description' | 'boxes'> {
  readonly moment: QuestionMoment;
  readonly viewport: QuestionViewport;
  readonly theme: LandingDisplayOptions['theme'];
  readonly layout: Layout;
  readonly ground: readonly DisplayItem[];
  readonly actors: readonly DisplayItem[];
}

/**
 * Creates a renderer that draws a picture in three layers (`ground`, `actors`, and `front`) and
 * caches the lower two.
 */
export function createLayeredRenderer<Layout>(
  measure: MeasureText,
  callbacks: LayerCallbacks<Layout>,
): QuestionRenderer {
  let cached: CachedLayers<Layout> | null = null;
  const buildLayers = (
    moment: QuestionMoment,
    viewport: QuestionViewport,
    display: LandingDisplayOptions,
  ): CachedLayers<Layout> => {
    const { theme } = display;
    const colors = sceneColors(theme);
    const layout = callbacks.layout(moment, viewport);
    const isSameDisplay = cached?.viewport === viewport && cached.theme === theme;
    const ground = new Pen(colors, measure);
    callbacks.drawGround(ground, layout, viewport);
    const actors = new Pen(colors, measure);
    callbacks.drawActors(actors, layout, moment, viewport);
    // Most events leave a layer unchanged. Reusing the cached array prevents a repaint.
    const reuse = (layer: 'ground' | 'actors', { items }: Pen): readonly DisplayItem[] =>
      cached && isSameDisplay && areItemListsEqual(cached[layer], items) ? cached[layer] : items;
    return {
      moment,
      viewport,
      theme,
      layout,
      ground: reuse('ground', ground),
      actors: reuse('actors', actors),
      hitTargets: callbacks.hitTargets(layout, moment, viewport),
      boxes: callbacks.boxes(layout, moment),
      description: callbacks.describe(moment, layout),
    };
  };
  return (moment, viewport, display) => {
    const previous = cached;
    if (
      previous?.moment !== moment ||
      previous.viewport !== viewport ||
      previous.theme !== display.theme
    ) {
      cached = buildLayers(moment, viewport, display);
    }
    const current = cached ?? buildLayers(moment, viewport, display);
    const colors = sceneColors(display.theme);
    const front = new Pen(colors, measure);
    callbacks.drawFront(front, current.layout, moment, display);
    const { ground, actors, hitTargets, boxes, description } = current;
    const size = { width: viewport.widthPx, height: viewport.heightPx, background: colors.stage };
    return {
      scene: { ...size, ground, actors, front: front.items },
      dirty: {
        ground: ground !== previous?.ground,
        actors: actors !== previous?.actors,
        front: true,
      },
      hitTargets,
      boxes,
      description: description ?? '',
    };
  };
}
