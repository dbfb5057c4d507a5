/**
 * Shows a model's subject in its finished picture. The subject's items gain weight, the others turn
 * quiet, and the label takes the place that covers the least.
 */

import type { ClusterModel } from '../../../../analysis/cluster/model.ts';
import { deepEqual } from '../../../../base/json-values.ts';
import { createMemo } from '../../../../base/memoize.ts';
import type { Subject } from '../../../../text/subject.ts';
import { splitPart } from '../../../../text/subject.ts';
import type { DisplayItem, MeasureText, Rect, Scene } from '../../drawing/display-list.ts';
import { clamp, encloses, insetRect, rect } from '../../drawing/geometry.ts';
import { Pen } from '../../drawing/pen.ts';
import { type SceneColors, sceneColors } from '../../theme/scene-colors.ts';
import type { ClusterDisplay, ClusterViewport, Ring } from '../display.ts';
import type { ClusterLayout } from '../layout/types.ts';
import { boundsOf } from './bounds.ts';
import {
  type Callout,
  calloutFontPx,
  drawCallout,
  placeCallout,
  withoutCovered,
} from './callout.ts';
import {
  anchorsOf,
  createPartFinder,
  createSubjectTest,
  type ItemTest,
  type ShownSubject,
} from './find.ts';
import { COSTS, type Obstacle, obstaclesOf, trafficObstacles } from './obstacles.ts';
import { quiet, strong } from './palette.ts';

type Layers = Pick<Scene, 'ground' | 'actors' | 'front'>;
type Items = readonly DisplayItem[];

interface Frame extends Layers {
  readonly model: ClusterModel;
  readonly layout: ClusterLayout;
  readonly boxes: Readonly<Record<string, Rect>>;
}

interface Painted {
  readonly actors: Items;
  readonly overlay: Items;
  readonly shown: ShownSubject;
  restyle(items: Items): Items;
}

/** Matches the labels of wires, absent pages and routine messages. The model drops the other notes. */
function createNoteTest({ flights, zones }: ClusterModel): ItemTest {
  const failed = flights.filter(({ lost, kind }) => lost !== null || kind === 'refusal');
  const caching = zones.flatMap(({ instances }) =>
    instances.filter(({ memory }) => memory?.cached || 'lsn' in (memory?.activity ?? {})),
  );
  const exempt = new Set([...failed, ...caching].map(({ id }) => String(id)));
  return ({ id, of = '' }) =>
    /^\d+\.tag|^wire:.*\.label|\.(activity|page-name)/.test(id) && !exempt.has(of);
}

/** Records scroll during playback, so a label then points at their whole log. */
const isSteady: ItemTest = ({ id }) => !id.includes('.record-');

/** Paints the subjects of one layout in one style. */
export class SubjectPainter {
  readonly #measure: MeasureText;
  readonly #viewport: ClusterViewport;
  readonly #scale: number;
  readonly #colors: SceneColors;
  readonly #keepsContrast: boolean;
  readonly #painted = createMemo<Painted>();
  readonly #callout = createMemo<Callout | null>();
  readonly #ringed = createMemo<Items>();
  readonly #quietItems = new WeakMap<DisplayItem, DisplayItem>();

  constructor(
    measure: MeasureText,
    viewport: ClusterViewport,
    scale: number,
    display: ClusterDisplay,
  ) {
    this.#measure = measure;
    this.#viewport = viewport;
    this.#scale = scale;
    this.#colors = sceneColors(display.theme);
    this.#keepsContrast = display.moreContrast ?? false;
  }

  #quiet(item: DisplayItem): DisplayItem {
    if (this.#keepsContrast) return item;
    const result = this.#quietItems.get(item) ?? quiet(item, this.#colors);
    this.#quietItems.set(item, result);
    return result;
  }

  #place(
    label: string,
    parts: ShownSubject['parts'],
    items: Items,
    isSubject: ItemTest,
    traffic: readonly Obstacle[],
  ) {
    const { widthPx, area } = this.#viewport;
    const obstacles = [
      ...traffic,
      ...items.flatMap((item) => obstaclesOf(item, isSubject(item))),
      // A card has free space, which the label of something in it may use.
      ...[...parts].flatMap(([part, boxes]) =>
        /^(machine|nodes)/.test(part) ? [] : boxes.map((box) => ({ box, cost: COSTS.subject })),
      ),
    ];
    const anchors = anchorsOf(parts);
    // The space between rows is too low for a label, so it may point at the subject's row instead.
    // From there, the label of a gap would point at the records that the node has.
    const isGap = [...parts.keys()][0]?.startsWith('gap:');
    const rows = items
      .filter((item) => !isGap && item.role === 'frame' && isSubject(item))
      .map(boundsOf)
      .filter((card) => anchors[0] && encloses(card, anchors[0]));
    const fontPx = calloutFontPx(widthPx, this.#scale);
    const marginPx = clamp(area.x / 2, 2, 6);
    const bounds = rect(
      marginPx,
      area.y,
      widthPx - 2 * marginPx,
      area.h + 2 - (this.#viewport.coveredPx ?? 0),
    );
    return placeCallout(
      { label, anchors: [...anchors, ...rows], obstacles, area: bounds, fontPx },
      this.#measure,
    );
  }

  #drawOverlay(parts: ShownSubject['parts'], callout: Callout | null): Items {
    const pen = new Pen(this.#colors, this.#measure);
    for (const [part, [box]] of parts)
      if (part.startsWith('power:')) drawRing(pen, { part, kind: 'awaited' }, box, this.#scale);
    if (callout) drawCallout(pen, callout);
    return pen.items;
  }

  #paint(
    frame: Frame,
    { parts: ids, label }: Subject,
    isPlaying: boolean,
    previous?: Painted,
  ): Painted {
    const { model, ground, actors, front, boxes } = frame;
    const isSubject = createSubjectTest(model, ids, actors);
    const isNote = createNoteTest(model);
    const isKept: ItemTest = (item) => !isNote(item) || isSubject(item);
    // The stopwatch is redrawn in every frame, but it stays in its place.
    const fixed = isPlaying ? front.filter(({ of }) => of === 'elapsed') : front;
    const still = [...actors, ...fixed].filter(isKept);
    const find = createPartFinder(model, isPlaying ? still.filter(isSteady) : still, boxes);
    const parts = new Map(label === '' ? [] : ids.map((id) => [id, find(id)]));
    const traffic = () => trafficObstacles(model, frame.layout, this.#scale, isPlaying);
    // During playback, the label moves only if its subject does, or the stopwatch comes or goes.
    const callout = this.#callout(
      [label, isPlaying ? JSON.stringify([anchorsOf(parts), !model.elapsed]) : frame],
      () => (label ? this.#place(label, parts, [...ground, ...still], isSubject, traffic()) : null),
    );
    const shown = { parts, label: callout?.box ?? null };
    // The user may have closed the machine that holds the subject.
    const isMissing = label ? !callout : parts.size > 0 && anchorsOf(parts).length === 0;
    if (isMissing && !isPlaying) return { actors, overlay: [], shown, restyle: (items) => items };
    // An opened machine stays in full color unless the subject is one of its parts.
    const isInside = label !== '' && actors.some((item) => item.of === 'inside' && isSubject(item));
    // Color is the only sign of a copy's state, so the tiles, their key and their repairs keep theirs.
    const isOfTiles = (of: string): boolean =>
      !!model.volume && (model.volume.copies.has(of) || /^(headings|repair)/.test(of));
    const isChosen: ItemTest = ({ of = '', id }) =>
      of === 'inside' ? !isInside : isOfTiles(of) || /^(selection|elapsed|line|word)/.test(id);
    // A whole machine gains weight only in its outline.
    const isDetail = createSubjectTest(
      model,
      ids.filter((id) => !/^(machine|nodes|zone)/.test(id)),
      actors,
    );
    const isStressed: ItemTest = (item) =>
      label !== '' && (item.role === 'frame' || isDetail(item));
    const restyle = (items: Items): Items =>
      withoutCovered(items.filter(isKept), callout).map((item) => {
        if (isSubject(item))
          return isStressed(item) ? strong(item, this.#colors, this.#scale) : item;
        return isChosen(item) ? item : this.#quiet(item);
      });
    const restyled = restyle(actors);
    return {
      actors: previous && deepEqual(previous.actors, restyled) ? previous.actors : restyled,
      overlay: this.#drawOverlay(parts, callout),
      shown,
      restyle,
    };
  }

  #withRings(actors: Items, { model, boxes }: Frame, rings: readonly Ring[] = []): Items {
    if (rings.length === 0) return actors;
    return this.#ringed([actors, JSON.stringify(rings)], () => {
      const pen = new Pen(this.#colors, this.#measure);
      const find = createPartFinder(model, actors, boxes);
      for (const { part, kind } of rings) {
        // A tile has no power icon on the canvas, so the whole tile is outlined.
        const isTile = model.volume?.copies.has(part.replace('power:', ''));
        const ring: Ring = { part, kind: isTile && kind === 'awaited' ? 'selected' : kind };
        drawRing(pen, ring, boxes[part] ?? find(part)[0], this.#scale);
      }
      return [...actors, ...pen.items];
    });
  }

  /** Between two events, only the `front` layer is recolored. */
  frame(
    frame: Frame,
    { isPlaying = false, shownUs, rings }: ClusterDisplay,
  ): Layers & { shown?: ShownSubject } {
    const { model, ground, front } = frame;
    const { subject } = model;
    if (!subject) return { ground, actors: this.#withRings(frame.actors, frame, rings), front };
    const { actors, overlay, shown, restyle } = this.#painted(
      [model, frame.actors, isPlaying || shownUs],
      (previous) => this.#paint(frame, subject, isPlaying, previous),
    );
    return {
      ground,
      actors: this.#withRings(actors, frame, rings),
      front: [...restyle(front), ...overlay],
      shown,
    };
  }
}

const RING_STYLES = {
  selected: ['selected', 3],
  hover: ['selected', 1.5],
  changed: ['text', 1.5],
  awaited: ['text', 2],
} as const;

/** Outlines a part. A power icon gets a circle, unless the picture has no such icons. */
function drawRing(pen: Pen, { part, kind }: Ring, box: Rect | undefined, scale: number) {
  const isRound = kind === 'awaited';
  if (!box || (isRound && Math.abs(box.w - box.h) > 1)) return;
  const [color, width] = RING_STYLES[kind];
  const radius = isRound ? box.h / 2 - 1 : Math.min(12 * scale, box.h / 4 + 1);
  const style = { stroke: pen.colors[color], width: width * scale };
  const name = `${kind}-${splitPart(part)[1] || part}`;
  pen.withOwner('frames', 1, () =>
    pen.rect(name, 'mark', insetRect(box, isRound ? 1 : -1), radius, style),
  );
}
