/**
 * Turns a `ClusterModel` into a scene of three layers.
 *
 * The bands are the `ground` layer, and everything that changes only with an event (`parts.ts`) is
 * in `actors`, where an unchanged part keeps its items and so is not repainted. Messages and short
 * animations are in `front`. `subject/` then recolors the items, and adds the subject's label.
 */

import type { ClusterModel } from '../../../analysis/cluster/model.ts';
import { deepEqual } from '../../../base/json-values.ts';
import { createMemo } from '../../../base/memoize.ts';
import type { DirtyLayers, MeasureText, Point, Rect, Scene } from '../drawing/display-list.ts';
import type { Pen } from '../drawing/pen.ts';
import type { Explanation, Picture } from '../drawing/picture.ts';
import { sceneColors } from '../theme/scene-colors.ts';
import { pendingScroll, placeAxis } from './columns/axis.ts';
import { drawQuorumRipple } from './count.ts';
import type { ClusterDisplay, ClusterTarget, ClusterViewport } from './display.ts';
import { drawRestartProgress } from './instance-card.ts';
import { layoutCluster, shapeOf } from './layout/layout.ts';
import { magnificationFor, magnifyRect } from './layout/magnify.ts';
import { cropToGroup } from './layout/omit.ts';
import type { ClusterLayout, ClusterShape } from './layout/types.ts';
import { isSliding } from './log.ts';
import { withMenus } from './menus/layout.ts';
import { type DrawnMessage, drawnMessages, dropTargets } from './messages/drop-targets.ts';
import { drawFlights, type PlacedFlight, placeFlights } from './messages/flights.ts';
import { drawReplicaRecords } from './messages/replica-record.ts';
import { Streams } from './messages/streams.ts';
import { drawMessageTags } from './messages/tags.ts';
import { drawPageWork } from './pages/page-work.ts';
import { PartCache } from './part-cache.ts';
import { logParts, machineParts, markerPart, type Part, part } from './parts.ts';
import { type InsideDrawer, prepare, type TileDrawing } from './prepare.ts';
import { explainFigures } from './replicas/figures.ts';
import { drawElapsed } from './services.ts';
import { explainAt } from './subject/explain.ts';
import type { ShownSubject } from './subject/find.ts';
import { SubjectPainter } from './subject/subject-painter.ts';
import { withValueBoxes } from './values/message.ts';
import { drawWireLabels, freeWireLabels, placeWireLabels, type WireLabel } from './wires.ts';
import { drawBand, groupNameBox } from './zones.ts';

/** A larger area magnifies the picture. A presented one is magnified from a smaller size. */
const DESIGN_SIZES = { usual: { w: 1_040, h: 600 }, presented: { w: 780, h: 400 } };

const styleKey = ({ theme, moreContrast, hasMenus, offersReplica }: ClusterDisplay): string =>
  `${theme} ${moreContrast} ${hasMenus} ${offersReplica}`;

const shapeFor = (model: ClusterModel, { hasMenus, offersReplica }: ClusterDisplay) =>
  shapeOf(model, hasMenus && offersReplica);

export function scaleFor({ area, isPresenting, scale }: ClusterViewport): number {
  const design = DESIGN_SIZES[isPresenting ? 'presented' : 'usual'];
  return scale ?? magnificationFor(area.w, area.h, design);
}

export interface ClusterPicture extends Picture<ClusterTarget> {
  readonly dirty: DirtyLayers;
  readonly description: string;
  /** The bounds of the picture's parts. See `clusterBoxes`. */
  readonly boxes: Readonly<Record<string, Rect>>;
  /** Its coordinates must be multiplied by `scale`. It is replaced only when something moves. */
  readonly layout: ClusterLayout;
  readonly scale: number;
  readonly subject?: ShownSubject | undefined;
  readonly boxesOfGroup?: TileDrawing['boxesOfGroup'] | undefined;
  /** Returns each message that is drawn by itself, from back to front. */
  messages(): readonly DrawnMessage[];
}

export type ClusterRenderer = (
  model: ClusterModel,
  viewport: ClusterViewport,
  display: ClusterDisplay,
) => ClusterPicture;

type Prepared = ReturnType<typeof prepare>;

/** Which parts are being animated, and so belong to the `front` layer. */
interface Motion {
  /** The number of columns by which the logs have yet to scroll. */
  readonly scroll: number;
  readonly isMarkerMoving: boolean;
}

function motionOf({ model, layout, interior }: Prepared, display: ClusterDisplay): Motion {
  // An opened node's log does not scroll, so the others must not either.
  const scroll = interior ? 0 : pendingScroll(model.log, layout, display);
  return { scroll, isMarkerMoving: scroll > 0 || isSliding(model.log, display) };
}

function groundPart({ model, layout }: Prepared): Part {
  const outages = model.zones.map(({ failure }) => failure?.name === 'down');
  const draw = (pen: Pen): void => {
    for (const [k, zone] of layout.zones.entries())
      pen.withOwner(`zone:${zone.az}`, 1, () => drawBand(pen, zone, outages[k] ?? false));
  };
  return { key: 'bands', owner: '', data: outages, draw };
}

function stillParts(prepared: Prepared, motion: Motion, display: ClusterDisplay): readonly Part[] {
  const { model, layout, axis, interior, tiles, hasControls } = prepared;
  const parts = [...machineParts(model, layout, hasControls), ...(tiles?.parts ?? [])];
  parts.push(...(prepared.line?.parts ?? []));
  if (motion.scroll === 0) parts.push(...logParts(model, layout, axis));
  const insideData = [model.opened, model.log, model.zones, prepared.word?.headerPx];
  if (interior) parts.push(part('inside', insideData, interior.draw));
  parts.push(...(prepared.word?.parts ?? []));
  if (!motion.isMarkerMoving) parts.push(markerPart(model, layout, axis, display));
  return parts;
}

function movingParts(
  { model, layout, axis, interior, tiles }: Prepared,
  motion: Motion,
  display: ClusterDisplay,
  drawMessages: Part['draw'],
) {
  const scrolled = motion.scroll > 0 ? placeAxis(model.log, layout, motion.scroll) : axis;
  const draw = (pen: Pen): void => {
    const writer = layout.instances.get(model.writerId ?? '');
    if (model.count?.sets.length === 1 && writer)
      drawQuorumRipple(pen, model.count, writer, display, groupNameBox(model, layout));
    drawElapsed(pen, model, layout, display.shownUs);
    drawRestartProgress(pen, model, layout, display.shownUs);
    (interior ?? tiles)?.drawMotion(pen, display);
    drawReplicaRecords(pen, model, layout, display);
    drawPageWork(pen, model, layout, scrolled, display);
    drawMessages(pen);
  };
  return [
    ...(motion.scroll > 0 ? logParts(model, layout, scrolled) : []),
    ...(motion.isMarkerMoving ? [markerPart(model, layout, scrolled, display)] : []),
    { owner: '', draw },
  ];
}

function explainMark(
  { word, tiles }: Prepared,
  { x, y }: Point,
  scale: number,
): Explanation | null {
  const at = { x: x / scale, y: y / scale };
  const found = word?.explainAt(at) ?? tiles?.explainAt(at);
  const magnify = (box: Rect): Rect => magnifyRect(box, scale);
  return found ? { ...found, box: magnify(found.box), related: found.related?.map(magnify) } : null;
}

/** Draws the frames of one layout in one style. */
class LayoutPainter {
  readonly #viewport: ClusterViewport;
  readonly #style: string;
  readonly #shape: ClusterShape;
  readonly #scale: number;
  readonly #cache: PartCache;
  readonly #inside: InsideDrawer | null;
  readonly #subject: SubjectPainter;
  readonly #streams = new Streams();
  readonly #wireLabels = createMemo<readonly WireLabel[]>();
  #prepared: Prepared;
  readonly #still = createMemo<Pick<Scene, 'ground' | 'actors'>>();
  #shown: Scene | null = null;

  constructor(
    measure: MeasureText,
    inside: InsideDrawer | null,
    model: ClusterModel,
    viewport: ClusterViewport,
    display: ClusterDisplay,
  ) {
    this.#inside = inside;
    this.#viewport = viewport;
    this.#style = styleKey(display);
    this.#shape = shapeFor(model, display);
    this.#scale = scaleFor(viewport);
    this.#cache = new PartCache(measure, this.#scale, display);
    this.#subject = new SubjectPainter(measure, viewport, this.#scale, display);
    const area = magnifyRect(viewport.area, 1 / this.#scale);
    const bare =
      model.volume && inside
        ? inside.layoutTiles(this.#shape, area, !!display.hasMenus)
        : layoutCluster(this.#shape, area);
    const plain = display.hasMenus ? withMenus(bare, this.#shape) : bare;
    const layout = inside?.withWordColumn(plain, this.#shape) ?? plain;
    this.#prepared = prepare(model, layout, this.#scale, !viewport.isReadOnly, inside);
  }

  #hasStyleOf(viewport: ClusterViewport, style: string): boolean {
    return viewport === this.#viewport && style === this.#style;
  }

  /** Among tiles, each write has its own layout, which must not repaint the whole canvas. */
  continueFrom(previous: LayoutPainter | null): this {
    if (previous && this.#hasStyleOf(previous.#viewport, previous.#style))
      this.#shown = previous.#shown;
    return this;
  }

  fits(model: ClusterModel, viewport: ClusterViewport, display: ClusterDisplay): boolean {
    if (!this.#hasStyleOf(viewport, styleKey(display))) return false;
    return model === this.#prepared.model || deepEqual(shapeFor(model, display), this.#shape);
  }

  #stillLayers(motion: Motion, display: ClusterDisplay, labels: readonly WireLabel[]) {
    const prepared = this.#prepared;
    return this.#still([prepared, motion.scroll > 0, motion.isMarkerMoving, ...labels], () => {
      const ground = this.#cache.cached(groundPart(prepared));
      const draw = (pen: Pen): void => drawWireLabels(pen, labels);
      const parts = [
        ...stillParts(prepared, motion, display),
        part('', labels, draw, false, 'wire labels'),
      ];
      return { ground, actors: this.#cache.actors(parts) };
    });
  }

  frame(model: ClusterModel, display: ClusterDisplay): ClusterPicture {
    const [scale, { layout, hasControls }] = [this.#scale, this.#prepared];
    if (model !== this.#prepared.model)
      this.#prepared = prepare(model, layout, scale, hasControls, this.#inside);
    const prepared = this.#prepared;
    const { flights, isUncovered, hitTargets, scaledBoxes, description, interior, tiles } =
      prepared;
    this.#cache.truncate = this.#inside?.truncatorFor(model.change);
    const motion = motionOf(prepared, display);
    let labels: readonly WireLabel[] = [];
    const hasStreams = this.#streams.update(flights, model.log.lsnsPerColumn > 1, display);
    let placed: readonly PlacedFlight[] = hasStreams
      ? []
      : placeFlights(flights, display).filter(isUncovered);
    const front = movingParts(prepared, motion, display, (pen) => {
      this.#streams.draw(pen, display, isUncovered);
      placed = withValueBoxes(pen, placed, layout, groupNameBox(model, layout));
      drawFlights(pen, placed, layout, display, isUncovered);
      const hasHint =
        hasControls && !!model.hasHeadStart && !display.isPlaying && !display.hidesHints;
      const taken = drawMessageTags(pen, placed, model, layout, display, hasHint);
      const candidates = this.#wireLabels([model], () => placeWireLabels(pen, model, layout));
      labels = freeWireLabels(candidates, taken);
    }).flatMap((part) => this.#cache.draw(part));
    const still = this.#stillLayers(motion, display, labels);
    const { widthPx: width, heightPx: height } = this.#viewport;
    const { shown, ...layers } = this.#subject.frame(
      { ...still, front, model, layout, boxes: scaledBoxes },
      display,
    );
    const { ground, actors } = this.#shown ?? {};
    this.#shown = { width, height, background: sceneColors(display.theme).stage, ...layers };
    const messages = () => drawnMessages(placed, scale);
    return {
      scene: this.#shown,
      dirty: {
        ground: !deepEqual(ground, layers.ground),
        actors: actors !== layers.actors,
        front: true,
      },
      subject: shown,
      explainAt: (at) =>
        explainMark(prepared, at, scale) ??
        explainAt(model, layers.actors, at) ??
        explainFigures(model, scaledBoxes, at),
      layout,
      scale,
      boxesOfGroup: tiles?.boxesOfGroup,
      messages,
      // Messages can be dropped only where machines can be killed.
      messageTargets: () =>
        hasControls && model.zones.some(({ action }) => action) ? dropTargets(messages()) : [],
      hitTargets,
      boxes: scaledBoxes,
      openedDescription: () => interior?.description,
      description,
    };
  }
}

/** Without `inside`, the renderer draws only models of rows in which no machine is opened. */
export function createRenderer(measure: MeasureText, inside: InsideDrawer | null): ClusterRenderer {
  let painter: LayoutPainter | null = null;
  // The painter caches by identity, so the same input must give the same cropped model.
  const cropped = createMemo<ClusterModel>();
  return (whole, viewport, display) => {
    const model = cropped([whole, viewport], () => {
      const area = magnifyRect(viewport.area, 1 / scaleFor(viewport));
      return whole.opened && inside
        ? inside.crop(whole, whole.opened.id, area)
        : cropToGroup(whole, area);
    });
    if (!painter?.fits(model, viewport, display))
      painter = new LayoutPainter(measure, inside, model, viewport, display).continueFrom(painter);
    return painter.frame(model, display);
  };
}
