import type { FrameDisplay } from '../cluster/display.ts';
import type { DisplayItem, MeasureText, Rect } from '../drawing/display-list.ts';
import { Pen } from '../drawing/pen.ts';
import type { HitTarget } from '../drawing/picture.ts';
import { areSameInputs, isDeepEqual } from '../drawing/same-items.ts';
import { sceneColors } from '../theme/scene-colors.ts';
import type { DiagramPicture, DiagramRenderer } from './diagram.ts';
import type { QuestionViewport } from './question-viewport.ts';

type Entities = Pick<DiagramPicture, 'hitTargets' | 'boxes'>;

const mergeEntities = (a: Entities, b: Entities | undefined): Entities =>
  b ? { hitTargets: [...a.hitTargets, ...b.hitTargets], boxes: { ...a.boxes, ...b.boxes } } : a;

/**
 * The callbacks that produce a layered picture. `drawSettled` and `drawFront` run on every frame;
 * the others run only when the data, viewport, or theme changes.
 */
interface LayerCallbacks<Data, Layout> {
  /** Computes the layout that is passed to the other callbacks. */
  layout(data: Data, viewport: QuestionViewport): Layout;
  /** Draws the background layer, which changes only when the layout does. */
  drawGround?(pen: Pen, layout: Layout, viewport: QuestionViewport): void;
  /** Draws the middle layer, which any simulation event may change. */
  drawActors(pen: Pen, layout: Layout, data: Data, viewport: QuestionViewport): void;
  /**
   * Draws the finished parts of an animation, which depend on the displayed time but rarely change.
   * They join the middle layer, in which only the items that change are repainted.
   */
  drawSettled?(pen: Pen, layout: Layout, display: FrameDisplay): void;
  /** Draws the top layer, which is animated between events. */
  drawFront(pen: Pen, layout: Layout, data: Data, display: FrameDisplay): void;
  hitTargets(layout: Layout, data: Data, viewport: QuestionViewport): readonly HitTarget[];
  boxes(layout: Layout, data: Data): Readonly<Record<string, Rect>>;
  /** Returns further boxes and hit targets, which change even if the `actorInputs` do not. */
  movingEntities?(layout: Layout, data: Data): Entities;
  /** True if the description depends on nothing but the `actorInputs`. */
  readonly describesOnlyActors?: boolean;
  /** Returns a description of the picture for screen readers. */
  describe(data: Data, layout: Layout): string;
  /**
   * Lists everything that `drawGround` depends on, apart from the viewport and the theme. It is then
   * called only if one of these values changes. This pays off if there are events in every frame.
   */
  groundInputs?(layout: Layout): readonly unknown[];
  /** Like `groundInputs`, for `layout`. */
  layoutInputs?(data: Data): readonly unknown[];
  /** Like `groundInputs`, for `drawActors`, `hitTargets` and `boxes`. */
  actorInputs?(layout: Layout, data: Data): readonly unknown[];
}

interface CachedLayers<Data, Layout>
  extends Pick<DiagramPicture, 'hitTargets' | 'description' | 'boxes'> {
  readonly data: Data;
  readonly viewport: QuestionViewport;
  readonly theme: FrameDisplay['theme'];
  readonly layout: Layout;
  readonly ground: readonly DisplayItem[];
  readonly actors: readonly DisplayItem[];
  /** `hitTargets` and `boxes`, together with those of the moving entities. */
  readonly allEntities: Entities;
  readonly layoutInputs: Inputs;
  readonly groundInputs: Inputs;
  readonly actorInputs: Inputs;
}

/** The values that a layer was drawn from, or undefined if the picture does not list them. */
type Inputs = readonly unknown[] | undefined;

/** Builds the lower layers, taking from `reusable` whatever has not changed. */
function buildLayers<Data, Layout>(
  measure: MeasureText,
  callbacks: LayerCallbacks<Data, Layout>,
  { data, viewport, theme }: Pick<CachedLayers<Data, Layout>, 'data' | 'viewport' | 'theme'>,
  reusable: CachedLayers<Data, Layout> | null,
): CachedLayers<Data, Layout> {
  const colors = sceneColors(theme);
  const layoutInputs = callbacks.layoutInputs?.(data);
  const layout =
    reusable && areSameInputs(reusable.layoutInputs, layoutInputs)
      ? reusable.layout
      : callbacks.layout(data, viewport);
  const drawLayer = (layer: 'ground' | 'actors', draw: (pen: Pen) => void) => {
    const pen = new Pen(colors, measure);
    draw(pen);
    // Most events leave a layer unchanged. Reusing the cached array prevents a repaint.
    return reusable && isDeepEqual(reusable[layer], pen.items) ? reusable[layer] : pen.items;
  };
  const groundInputs = callbacks.groundInputs?.(layout);
  const ground =
    reusable && areSameInputs(reusable.groundInputs, groundInputs)
      ? reusable.ground
      : drawLayer('ground', (pen) => callbacks.drawGround?.(pen, layout, viewport));
  const actorInputs = callbacks.actorInputs?.(layout, data);
  const sameActors = areSameInputs(reusable?.actorInputs, actorInputs) ? reusable : null;
  const { actors, hitTargets, boxes } = sameActors ?? {
    actors: drawLayer('actors', (pen) => callbacks.drawActors(pen, layout, data, viewport)),
    hitTargets: callbacks.hitTargets(layout, data, viewport),
    boxes: callbacks.boxes(layout, data),
  };
  return {
    data,
    viewport,
    theme,
    layout,
    layoutInputs,
    ground,
    groundInputs,
    actors,
    actorInputs,
    hitTargets,
    boxes,
    allEntities: mergeEntities({ hitTargets, boxes }, callbacks.movingEntities?.(layout, data)),
    description:
      (callbacks.describesOnlyActors ? sameActors?.description : null) ??
      callbacks.describe(data, layout),
  };
}

/**
 * Creates a renderer that draws a picture in three layers (`ground`, `actors`, and `front`) and
 * caches the lower two.
 */
export function createLayeredRenderer<Data, Layout>(
  measure: MeasureText,
  callbacks: LayerCallbacks<Data, Layout>,
): DiagramRenderer<Data> {
  let cached: CachedLayers<Data, Layout> | null = null;
  let settledItems: readonly DisplayItem[] = [];
  /** The cached actors, followed by the settled items. */
  let middle: readonly DisplayItem[] = [];
  return (data, viewport, display) => {
    const previous = cached;
    const { theme } = display;
    const reusable = previous?.viewport === viewport && previous.theme === theme ? previous : null;
    const current =
      reusable?.data === data
        ? reusable
        : buildLayers(measure, callbacks, { data, viewport, theme }, reusable);
    cached = current;
    const colors = sceneColors(display.theme);
    const settled = new Pen(colors, measure);
    callbacks.drawSettled?.(settled, current.layout, display);
    const front = new Pen(colors, measure);
    callbacks.drawFront(front, current.layout, data, display);
    const { ground, description } = current;
    const { hitTargets, boxes } = current.allEntities;
    const previousMiddle = middle;
    if (current.actors !== previous?.actors || !isDeepEqual(settledItems, settled.items))
      middle = current.actors.concat(settled.items);
    settledItems = settled.items;
    const size = { width: viewport.widthPx, height: viewport.heightPx, background: colors.stage };
    return {
      scene: { ...size, ground, actors: middle, front: front.items },
      dirty: {
        ground: ground !== previous?.ground,
        actors: middle !== previousMiddle,
        front: true,
      },
      hitTargets,
      boxes,
      description: description ?? '',
    };
  };
}
