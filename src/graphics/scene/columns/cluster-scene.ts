/**
 * Builds the cluster diagram as a pure function of a `ClusterView`, the displayed time, a layout
 * and display options.
 *
 * The scene has three layers. `ground` holds the Availability Zones and wires (`zones.ts`,
 * `wires.ts`), and `actors` holds the instances, storage nodes and protection groups
 * (`drawables.ts`). Both change only with the view or the options. `front` holds messages and
 * highlights, and is animated between events. `createClusterSceneBuilder` caches the first two
 * layers across frames.
 */
import type { ClusterView, PageRebuildView } from '../../../sim/aurora/view/view.ts';
import type {
  DirtyLayers,
  DisplayItem,
  MeasureText,
  Rect,
  Scene,
} from '../drawing/display-list.ts';
import type { DisplayOptions } from '../drawing/display-options.ts';
import { dimUnhighlightedItems, highlightedOwners } from '../drawing/highlight.ts';
import { Pen } from '../drawing/pen.ts';
import { areItemListsEqual } from '../drawing/same-items.ts';
import type { Micros } from '../drawing/view-types.ts';
import type { ClusterLayout } from '../layout/layout-types.ts';
import { drawFlightLabels } from '../messages/flight-labels.ts';
import { drawFlights } from '../messages/flights.ts';
import { drawHydration } from '../messages/hydration.ts';
import { type NodeDrawing, reuseIfUnchanged } from '../messages/node-drawings.ts';
import { drawPageRebuild } from '../messages/rebuild-scene.ts';
import { drawEdgeTraffic } from '../messages/streams.ts';
import { sceneColors } from '../theme/scene-colors.ts';
import { drawChangeHighlights } from './change-highlights.ts';
import { clusterDrawables, SELECTION_DRAWABLE_ID } from './drawables.ts';
import { backgroundCacheKey, drawClusterBackground } from './zones.ts';

type DisplayList = readonly DisplayItem[];

function backgroundItems(
  view: ClusterView,
  layout: ClusterLayout,
  options: DisplayOptions,
  measure: MeasureText,
): DisplayList {
  const pen = new Pen(sceneColors(options.theme), measure);
  drawClusterBackground(pen, view, layout, options);
  return dimUnhighlightedItems(pen.items, highlightedOwners(view, options), options, pen.colors);
}

/**
 * Draws each actor as a separate chunk and reuses unchanged chunks, because most events change only
 * one actor.
 */
function actorChunks(
  view: ClusterView,
  layout: ClusterLayout,
  options: DisplayOptions,
  measure: MeasureText,
  previous: readonly NodeDrawing[],
): readonly NodeDrawing[] {
  const colors = sceneColors(options.theme);
  const highlighted = highlightedOwners(view, options);
  return clusterDrawables(view, layout, options).map(({ node, inputs, draw }, k) => {
    // While the user follows a transaction or a read, dimming also depends on the in-flight
    // messages. `inputs` does not include those, so no chunk can be reused.
    const dependencies = highlighted ? null : inputs;
    const reused = dependencies && reuseIfUnchanged(previous[k], node, dependencies);
    if (reused) return reused;
    const pen = new Pen(colors, measure);
    draw(pen);
    const items =
      node === SELECTION_DRAWABLE_ID
        ? pen.items
        : dimUnhighlightedItems(pen.items, highlighted, options, colors);
    return { node, items, inputs: dependencies };
  });
}

const flattenChunks = (chunks: readonly NodeDrawing[]): DisplayList =>
  chunks.flatMap(({ items }) => items);

/**
 * Returns the one page rebuild to show: that of the followed read, or else the most recently
 * started.
 */
export function featuredRebuild(
  view: ClusterView,
  options: DisplayOptions,
): PageRebuildView | null {
  const { followedRead } = options;
  const followed = view.rebuilds.find(
    ({ instance, page }) => instance === followedRead?.instance && page === followedRead.page,
  );
  return followed ?? view.rebuilds[view.rebuilds.length - 1] ?? null;
}

function foregroundItems(
  view: ClusterView,
  shownUs: Micros,
  layout: ClusterLayout,
  options: DisplayOptions,
  measure: MeasureText,
): DisplayList {
  const pen = new Pen(sceneColors(options.theme), measure);
  drawChangeHighlights(pen, view, shownUs, layout, options);
  drawHydration(pen, view, layout, options);
  const rebuild = featuredRebuild(view, options);
  const drawFeaturedRebuild = (): readonly Rect[] => {
    if (!rebuild) return [];
    const area = drawPageRebuild(pen, rebuild, layout, shownUs, options.followedRead !== null);
    return area ? [area] : [];
  };
  if (options.lod >= 2) {
    drawEdgeTraffic(pen, view, layout, options);
    drawFeaturedRebuild();
    return pen.items;
  }
  const bundles = drawFlights(pen, view, shownUs, layout, options);
  drawFlightLabels(pen, bundles, layout, options, drawFeaturedRebuild());
  return pen.items;
}

const sceneBase = (layout: ClusterLayout, options: DisplayOptions) => ({
  width: layout.viewport.widthPx,
  height: layout.viewport.heightPx,
  background: sceneColors(options.theme).stage,
});

/**
 * Builds the complete scene for one instant, without caching. `measure` returns the width of a text
 * in a CSS font.
 */
export function renderClusterScene(
  view: ClusterView,
  shownUs: Micros,
  layout: ClusterLayout,
  options: DisplayOptions,
  measure: MeasureText,
): Scene {
  return {
    ...sceneBase(layout, options),
    ground: backgroundItems(view, layout, options, measure),
    actors: flattenChunks(actorChunks(view, layout, options, measure, [])),
    front: foregroundItems(view, shownUs, layout, options, measure),
  };
}

export interface ClusterFrame {
  readonly scene: Scene;
  readonly dirty: DirtyLayers;
}

interface FrameCache {
  readonly view: ClusterView;
  readonly layout: ClusterLayout;
  readonly options: DisplayOptions;
  readonly ground: DisplayList;
  /** Identifies the inputs from which `ground` was drawn. */
  readonly backgroundKey: string;
  readonly chunks: readonly NodeDrawing[];
  readonly actors: DisplayList;
}

/** Updates the `ground` and `actors` layers, reusing the unchanged parts of the previous frame. */
function updateCachedLayers(
  view: ClusterView,
  layout: ClusterLayout,
  options: DisplayOptions,
  measure: MeasureText,
  last: FrameCache | null,
): { readonly cache: FrameCache; readonly dirty: Omit<DirtyLayers, 'front'> } {
  const sameLayoutAndOptions =
    last !== null && last.layout === layout && hasSameOptions(last.options, options);
  if (sameLayoutAndOptions && last.view === view && hasSameSelection(last.options, options)) {
    return { cache: { ...last, options }, dirty: { ground: false, actors: false } };
  }
  const highlighted = highlightedOwners(view, options) ?? [];
  const backgroundKey = `${backgroundCacheKey(view, options)} ${[...highlighted].join()}`;
  const isBackgroundCurrent = sameLayoutAndOptions && last.backgroundKey === backgroundKey;
  const ground = isBackgroundCurrent
    ? last.ground
    : backgroundItems(view, layout, options, measure);
  const chunks = actorChunks(
    view,
    layout,
    options,
    measure,
    sameLayoutAndOptions ? last.chunks : [],
  );
  const items = flattenChunks(chunks);
  const isUnchanged = sameLayoutAndOptions && areItemListsEqual(last.actors, items);
  const actors = isUnchanged ? last.actors : items;
  return {
    cache: { view, layout, options, chunks, ground, backgroundKey, actors },
    dirty: { ground: !isBackgroundCurrent, actors: !isUnchanged },
  };
}

/**
 * Creates an incremental version of `renderClusterScene`. Between events it rebuilds only the
 * `front` layer, and after an event it reports which layers need repainting. Call `clearCache` after
 * fonts load.
 */
export function createClusterSceneBuilder(measure: MeasureText) {
  let last: FrameCache | null = null;
  return {
    frame(
      view: ClusterView,
      shownUs: Micros,
      layout: ClusterLayout,
      options: DisplayOptions,
    ): ClusterFrame {
      const { cache, dirty } = updateCachedLayers(view, layout, options, measure, last);
      last = cache;
      const { ground, actors } = cache;
      const front = foregroundItems(view, shownUs, layout, options, measure);
      const scene = { ...sceneBase(layout, options), ground, actors, front };
      return { scene, dirty: { ...dirty, front: true } };
    },
    clearCache(): void {
      last = null;
    },
  };
}

const hasSameSelection = (a: DisplayOptions, b: DisplayOptions): boolean =>
  a.selection === b.selection && a.hover === b.hover;

/**
 * True if both options produce the same `ground` and `actors` layers, ignoring selection and hover.
 */
function hasSameOptions(a: DisplayOptions, b: DisplayOptions): boolean {
  return (
    a === b ||
    (a.theme === b.theme &&
      a.focusGroup === b.focusGroup &&
      a.followedTxn === b.followedTxn &&
      a.awaited === b.awaited &&
      a.followedRead === b.followedRead &&
      a.moreContrast === b.moreContrast)
  );
}
