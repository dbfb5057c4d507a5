/**
 * The cluster as a picture: a pure function of a view, a time and a way of looking. Ground and actors
 * follow the view; only the front follows the time between two events.
 */
import type { ClusterView, PageRebuildView } from '../../../sim/aurora/view/view.ts';
import { dimmed, litOwners } from '../drawing/attention.ts';
import type {
  DisplayItem,
  LayerName,
  Measure,
  PaintPatch,
  Rect,
  Scene,
} from '../drawing/display.ts';
import type { DisplayOptions } from '../drawing/look.ts';
import { Pen } from '../drawing/pen.ts';
import type { Micros } from '../drawing/view-types.ts';
import type { ClusterLayout } from '../layout/layout-types.ts';
import { shades } from '../theme/shades.ts';
import { drawFlightLabels } from '../travel/flight-labels.ts';
import { drawFlights } from '../travel/flights.ts';
import { drawHydration } from '../travel/hydration.ts';
import { areaAround, type Parcel, patchesBetween, unchanged } from '../travel/parcels.ts';
import { drawRebuild } from '../travel/rebuild-scene.ts';
import { drawStreams } from '../travel/streams.ts';
import { actorsOf, FRAMES } from './actors.ts';
import { drawLights } from './lights.ts';
import { backgroundCacheKey, drawClusterBackground } from './zones.ts';

type Items = readonly DisplayItem[];

function backgroundItems(
  view: ClusterView,
  layout: ClusterLayout,
  options: DisplayOptions,
  measure: Measure,
): Items {
  const pen = new Pen(shades(options.theme), measure);
  drawClusterBackground(pen, view, layout, options);
  return dimmed(pen.items, litOwners(view, options), options, pen.colors);
}

/** The actors one by one: what an event changes is mostly one of them. */
function actorParcels(
  view: ClusterView,
  layout: ClusterLayout,
  options: DisplayOptions,
  measure: Measure,
  before: readonly Parcel[],
): readonly Parcel[] {
  const colors = shades(options.theme);
  const lit = litOwners(view, options);
  return actorsOf(view, layout, options).map(({ node, box, inputs, draw }, k) => {
    // What is dimmed follows from messages too, which are no input of anything.
    const dependencies = lit ? null : inputs;
    const same = dependencies && unchanged(before[k], node, dependencies);
    if (same) return same;
    const pen = new Pen(colors, measure);
    draw(pen);
    const items = node === FRAMES ? pen.items : dimmed(pen.items, lit, options, colors);
    return { node, area: areaAround(box), items, inputs: dependencies };
  });
}

const itemsOf = (parcels: readonly Parcel[]): Items => parcels.flatMap(({ items }) => items);

/** The rebuild to show: the followed one, else the one that began last. One at a time. */
export function featured(view: ClusterView, options: DisplayOptions): PageRebuildView | null {
  const { followedRead } = options;
  const followed = view.rebuilds.find(
    ({ instance, page }) => instance === followedRead?.instance && page === followedRead.page,
  );
  return followed ?? view.rebuilds[view.rebuilds.length - 1] ?? null;
}

function frontItems(
  view: ClusterView,
  shownUs: Micros,
  layout: ClusterLayout,
  options: DisplayOptions,
  measure: Measure,
): Items {
  const pen = new Pen(shades(options.theme), measure);
  drawLights(pen, view, shownUs, layout, options);
  drawHydration(pen, view, layout, options);
  const rebuild = featured(view, options);
  const drama = (): readonly Rect[] => {
    if (!rebuild) return [];
    const area = drawRebuild(pen, rebuild, layout, shownUs, options.followedRead !== null);
    return area ? [area] : [];
  };
  if (options.lod >= 2) {
    drawStreams(pen, view, layout, options);
    drama();
    return pen.items;
  }
  const bundles = drawFlights(pen, view, shownUs, layout, options);
  drawFlightLabels(pen, bundles, layout, options, drama());
  return pen.items;
}

const sceneOf = (layout: ClusterLayout, options: DisplayOptions) => ({
  width: layout.viewport.widthPx,
  height: layout.viewport.heightPx,
  background: shades(options.theme).stage,
});

/** The whole picture of a moment. `measure` gives the width of a text in a CSS font. */
export function clusterScene(
  view: ClusterView,
  shownUs: Micros,
  layout: ClusterLayout,
  options: DisplayOptions,
  measure: Measure,
): Scene {
  return {
    ...sceneOf(layout, options),
    ground: backgroundItems(view, layout, options, measure),
    actors: itemsOf(actorParcels(view, layout, options, measure, [])),
    front: frontItems(view, shownUs, layout, options, measure),
  };
}

/** Which layers differ from the frame before; `patches` when it is only parts of the actors. */
export interface LayerChanges extends Readonly<Record<LayerName, boolean>> {
  readonly patches: readonly PaintPatch[] | null;
}

export interface ClusterFrame {
  readonly scene: Scene;
  readonly dirty: LayerChanges;
}

interface FrameCache {
  readonly view: ClusterView;
  readonly layout: ClusterLayout;
  readonly options: DisplayOptions;
  readonly ground: Items;
  /** What the ground was drawn from. */
  readonly grounds: string;
  readonly parcels: readonly Parcel[];
  readonly actors: Items;
}

/** The layers below the front, taken over from the frame before as far as they are the same. */
function below(
  view: ClusterView,
  layout: ClusterLayout,
  options: DisplayOptions,
  measure: Measure,
  last: FrameCache | null,
): { readonly cache: FrameCache; readonly dirty: Omit<LayerChanges, 'front'> } {
  const seenAlike =
    last !== null && last.layout === layout && hasSameOptions(last.options, options);
  if (seenAlike && last.view === view && samePointed(last.options, options)) {
    return { cache: { ...last, options }, dirty: { ground: false, actors: false, patches: null } };
  }
  const lit = litOwners(view, options) ?? [];
  const grounds = `${backgroundCacheKey(view, options)} ${[...lit].join()}`;
  const grounded = seenAlike && last.grounds === grounds;
  const ground = grounded ? last.ground : backgroundItems(view, layout, options, measure);
  const parcels = actorParcels(view, layout, options, measure, seenAlike ? last.parcels : []);
  if (!seenAlike) {
    const cache = { view, layout, options, ground, grounds, parcels, actors: itemsOf(parcels) };
    return { cache, dirty: { ground: true, actors: true, patches: null } };
  }
  const patches = patchesBetween(last.parcels, parcels);
  const still = patches !== null && patches.length === 0;
  return {
    cache: {
      view,
      layout,
      options,
      parcels,
      ground,
      grounds,
      actors: still ? last.actors : itemsOf(parcels),
    },
    dirty: { ground: !grounded, actors: !still, patches },
  };
}

/**
 * The same picture frame by frame: between two events only the front is made anew, and at an event
 * only what it changed is to be painted. `forget` when fonts have arrived.
 */
export function createSceneBuilder(measure: Measure) {
  let last: FrameCache | null = null;
  return {
    frame(
      view: ClusterView,
      shownUs: Micros,
      layout: ClusterLayout,
      options: DisplayOptions,
    ): ClusterFrame {
      const { cache, dirty } = below(view, layout, options, measure, last);
      last = cache;
      const { ground, actors } = cache;
      const front = frontItems(view, shownUs, layout, options, measure);
      const scene = { ...sceneOf(layout, options), ground, actors, front };
      return { scene, dirty: { ...dirty, front: true } };
    },
    forget(): void {
      last = null;
    },
  };
}

const samePointed = (a: DisplayOptions, b: DisplayOptions): boolean =>
  a.selection === b.selection && a.hover === b.hover;

/** Whether two ways of looking give the same ground and actors, but for what is pointed at. */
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
