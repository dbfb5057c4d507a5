/**
 * The one picture of the cluster: zones are bands, machines are rows, LSNs are columns, and the
 * writer counts the acks. It is a function of a `ClusterModel`, a viewport and the displayed time.
 *
 * The bands are the `ground` layer, and everything that changes only with an event (`parts.ts`) is
 * in `actors`, where an unchanged part keeps its items and so is not repainted. Messages and short
 * animations are in `front`.
 */
import type { ClusterModel } from '../../../analysis/cluster-model/model.ts';
import type {
  DirtyLayers,
  DisplayItem,
  MeasureText,
  Point,
  Rect,
} from '../drawing/display-list.ts';
import { bottom, clamp, rect, right } from '../drawing/geometry.ts';
import { Pen } from '../drawing/pen.ts';
import type { Picture } from '../drawing/picture.ts';
import { isDeepEqual } from '../drawing/same-items.ts';
import { type SceneColors, sceneColors } from '../theme/scene-colors.ts';
import { drawQuorumRipple } from './count.ts';
import { describeCluster } from './description.ts';
import type { ClusterDisplay, ClusterTarget, ClusterViewport } from './display.ts';
import { drawEmphases } from './emphases.ts';
import type { InteriorDrawing } from './inside/frame.ts';
import { layoutInterior } from './inside/interior.ts';
import { layoutCluster, shapeOf } from './layout/layout.ts';
import { nodePortY } from './layout/routes.ts';
import type { ClusterLayout, ClusterShape } from './layout/types.ts';
import { type Axis, isSliding, pendingScroll, placeAxis } from './log.ts';
import { magnifyItems, magnifyRect } from './magnify.ts';
import { drawFlights, placeFlights, type RoutedFlight, routeFlights } from './messages/flights.ts';
import { Streams } from './messages/streams.ts';
import { drawMessageTags } from './messages/tags.ts';
import { pageStack } from './node-row.ts';
import { logParts, machineParts, markerPart, type Part } from './parts.ts';
import { clusterBoxes, clusterTargets } from './targets.ts';
import { drawBand } from './zones.ts';

export interface ClusterPicture extends Picture<ClusterTarget> {
  readonly dirty: DirtyLayers;
  readonly description: string;
  /** The bounds of the picture's parts. See `clusterBoxes`. */
  readonly boxes: Readonly<Record<string, Rect>>;
  /** Its coordinates must be multiplied by `scale`. It is replaced only when something moves. */
  readonly layout: ClusterLayout;
  readonly scale: number;
  /** The position of each message that is drawn by itself. */
  readonly messages: readonly (Point & Pick<RoutedFlight, 'flight'>)[];
}

export type ClusterRenderer = (
  model: ClusterModel,
  viewport: ClusterViewport,
  display: ClusterDisplay,
) => ClusterPicture;

/** A larger area magnifies the picture. A lecture hall does so from a smaller size. */
const DESIGN_SIZES = { usual: { w: 1_400, h: 620 }, hall: { w: 1_000, h: 400 } };
const MAX_SCALE = 2.5;
const DIM_OPACITY = { usual: 0.5, moreContrast: 0.75 };

function scaleFor({ area, isHall }: ClusterViewport): number {
  const { w, h } = DESIGN_SIZES[isHall ? 'hall' : 'usual'];
  // Steps of an eighth keep the number of distinct fonts small.
  return clamp(Math.floor(Math.min(area.w / w, area.h / h) * 8) / 8, 1, MAX_SCALE);
}

function openedInterior(
  model: ClusterModel,
  layout: ClusterLayout,
  axis: Axis,
): InteriorDrawing | null {
  const id = model.opened?.id ?? '';
  const place = layout.nodes.get(id) ?? layout.instances.get(id);
  if (!place) return null;
  const { box, name, note } = place;
  const machine = model.zones
    .flatMap(({ nodes, instances }) => [...nodes, ...instances])
    .find((each) => each.id === id);
  const headerX = note ? (machine?.note ? right(note) : note.x) : right(name);
  const disk = [...layout.nodes.values()].find((node) => node.disk)?.disk;
  return layoutInterior(model, {
    box,
    body: rect(box.x + 8, bottom(name), box.w - 16, bottom(box) - bottom(name) - 8),
    header: rect(headerX, name.y, Math.max(0, right(box) - 44 - headerX), name.h),
    columnXs: axis.xs.map((x, k) => (k < axis.first ? null : x)),
    pagesX: disk ? pageStack(disk).x : right(box) - 40,
    portY: nodePortY(place),
    countBox: (model.count && layout.instances.get(id)?.count) ?? null,
    isNarrow: layout.isNarrow,
  });
}

/** Returns a function that calls `compute` once, when its result is first needed. */
function once<T>(compute: () => T): () => T {
  let cached: { readonly value: T } | null = null;
  return () => (cached ??= { value: compute() }).value;
}

/** Computes what depends on the model and the layout, but not on the time. */
function prepare(model: ClusterModel, layout: ClusterLayout, scale: number, hasControls: boolean) {
  const axis = placeAxis(model.log, layout, 0);
  const interior = openedInterior(model, layout, axis);
  const boxes = once(() => ({ ...clusterBoxes(model, layout), ...interior?.boxes }));
  const targets = () =>
    hasControls ? [...clusterTargets(model, layout), ...(interior?.targets ?? [])] : [];
  return {
    model,
    axis,
    interior,
    boxes,
    flights: routeFlights(model, layout),
    hitTargets: once(() => targets().map((target) => magnifyRect(target, scale))),
    scaledBoxes: once(() =>
      Object.fromEntries(Object.entries(boxes()).map(([id, box]) => [id, magnifyRect(box, scale)])),
    ),
    description: once(() => `${describeCluster(model)} ${interior?.description ?? ''}`.trim()),
  };
}

/** The state that stays valid until the layout, the theme or the fonts change. */
class Canvas {
  readonly #parts = new Map<
    string,
    { readonly data: unknown; readonly items: readonly DisplayItem[] }
  >();
  #lists: readonly (readonly DisplayItem[])[] = [];
  #actors: readonly DisplayItem[] = [];
  readonly #colors: SceneColors;
  readonly #measure: MeasureText;
  readonly #scale: number;
  readonly #dimOpacity: number;

  constructor(measure: MeasureText, scale: number, { theme, moreContrast }: ClusterDisplay) {
    this.#colors = sceneColors(theme);
    this.#measure = measure;
    this.#scale = scale;
    this.#dimOpacity = DIM_OPACITY[moreContrast ? 'moreContrast' : 'usual'];
  }

  draw({ owner, isDim, draw }: Omit<Part, 'key' | 'data'>): readonly DisplayItem[] {
    const pen = new Pen(this.#colors, this.#measure);
    pen.withOwner(owner, isDim ? this.#dimOpacity : 1, () => draw(pen));
    return magnifyItems(pen.items, this.#scale);
  }

  cached(part: Part): readonly DisplayItem[] {
    const [previous, data] = [this.#parts.get(part.key), [part.data, part.isDim]];
    if (previous && isDeepEqual(previous.data, data)) return previous.items;
    const items = this.draw(part);
    const kept = previous && isDeepEqual(previous.items, items) ? previous.items : items;
    this.#parts.set(part.key, { data, items: kept });
    return kept;
  }

  /** Returns the same array as before if no part has changed. */
  actors(parts: readonly Part[]): readonly DisplayItem[] {
    const lists = parts.map((part) => this.cached(part));
    if (lists.length !== this.#lists.length || lists.some((list, k) => list !== this.#lists[k]))
      this.#actors = lists.flat();
    this.#lists = lists;
    return this.#actors;
  }
}

/**
 * Creates a renderer, which reuses what has not changed since its previous frame. Pass a new
 * viewport object after fonts have loaded.
 */
export function createClusterRenderer(measure: MeasureText): ClusterRenderer {
  const streams = new Streams();
  let setup: {
    viewport: ClusterViewport;
    style: string;
    shape: ClusterShape;
    layout: ClusterLayout;
    canvas: Canvas;
  } | null = null;
  let prepared: ReturnType<typeof prepare> | null = null;
  let last: {
    key: readonly unknown[];
    ground: readonly DisplayItem[];
    actors: readonly DisplayItem[];
  } | null = null;

  return (model, viewport, display) => {
    const [scale, hasControls] = [scaleFor(viewport), !viewport.isReadOnly];
    const style = `${display.theme} ${display.moreContrast}`;
    const shape = setup && prepared?.model === model ? setup.shape : shapeOf(model);
    if (setup?.viewport !== viewport || setup.style !== style || !isDeepEqual(setup.shape, shape)) {
      const layout = layoutCluster(shape, magnifyRect(viewport.area, 1 / scale));
      setup = { viewport, style, shape, layout, canvas: new Canvas(measure, scale, display) };
      prepared = null;
      streams.clear();
    }
    const { layout, canvas } = setup;
    if (prepared?.model !== model) prepared = prepare(model, layout, scale, hasControls);
    const { axis, interior, flights, boxes, hitTargets, scaledBoxes, description } = prepared;

    // An opened node's log does not scroll, so the others must not either.
    const scroll = interior ? 0 : pendingScroll(model.log, layout, display);
    const isMarkerMoving = scroll > 0 || isSliding(model.log, display);
    const { emphases = null } = display;
    const key = [prepared, scroll > 0, isMarkerMoving, emphases];
    const previous = last;
    if (!last || key.some((each, k) => each !== last?.key[k])) {
      const failures = model.zones.map(({ failure }) => failure?.name === 'down');
      const drawBands = (pen: Pen): void => {
        for (const [k, zone] of layout.zones.entries())
          pen.withOwner(`zone:${zone.az}`, 1, () => drawBand(pen, zone, failures[k] ?? false));
      };
      const parts: Part[] = [
        ...machineParts(model, layout, hasControls),
        ...(scroll > 0 ? [] : logParts(model, layout, axis)),
      ];
      if (interior)
        parts.push({
          key: 'inside',
          owner: 'inside',
          data: [model.opened, model.log, model.zones],
          draw: interior.draw,
        });
      if (!isMarkerMoving) parts.push(markerPart(model, layout, axis, display));
      if (emphases?.length) {
        const data = [emphases, emphases.map(({ id }) => boxes()[id])];
        parts.push({
          key: 'frames',
          owner: 'frames',
          data,
          draw: (pen) => drawEmphases(pen, emphases, boxes(), layout),
        });
      }
      last = {
        key,
        ground: canvas.cached({ key: 'bands', owner: '', data: failures, draw: drawBands }),
        actors: canvas.actors(parts),
      };
    }

    const scrolled = scroll > 0 ? placeAxis(model.log, layout, scroll) : axis;
    const hasStreams = streams.update(flights, model.log.lsnsPerColumn > 1, display);
    const placed = hasStreams ? [] : placeFlights(flights, display);
    const drawMotion = (pen: Pen): void => {
      const countBox = layout.instances.get(model.writerId ?? '')?.count;
      if (model.count && countBox) drawQuorumRipple(pen, model.count, countBox, display);
      interior?.drawMotion(pen, display);
      streams.draw(pen, display);
      drawFlights(pen, placed, layout, display);
      drawMessageTags(pen, placed, layout, display);
    };
    const moving = [
      ...(scroll > 0 ? logParts(model, layout, scrolled) : []),
      ...(isMarkerMoving ? [markerPart(model, layout, scrolled, display)] : []),
      { owner: '', draw: drawMotion },
    ];
    const { ground, actors } = last;
    const size = {
      width: viewport.widthPx,
      height: viewport.heightPx,
      background: sceneColors(display.theme).stage,
    };
    return {
      scene: { ...size, ground, actors, front: moving.flatMap((part) => canvas.draw(part)) },
      dirty: {
        ground: ground !== previous?.ground,
        actors: actors !== previous?.actors,
        front: true,
      },
      layout,
      scale,
      get messages() {
        return placed.map(({ flight, x, y }) => ({ flight, x: x * scale, y: y * scale }));
      },
      get hitTargets() {
        return hitTargets();
      },
      get boxes() {
        return scaledBoxes();
      },
      get description() {
        return description();
      },
    };
  };
}
