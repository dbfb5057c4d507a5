import { greatest, min, range } from 'd3-array';
import type { Point, Rect } from '../../../graphics/scene/drawing/display-list.ts';
import { sectorSide } from '../../../graphics/scene/drawing/hexagon.ts';
import type { Route } from '../../../graphics/scene/drawing/route.ts';
import { volumeOwner } from '../../../graphics/scene/landing/instances.ts';
import {
  centeredRect,
  type QuestionViewport,
} from '../../../graphics/scene/lesson-diagrams/question-viewport.ts';
import {
  type RibbonEndpoint,
  ribbonRoute,
} from '../../../graphics/scene/lesson-diagrams/ribbon.ts';
import type { Hexagon } from '../../../graphics/scene/lesson-diagrams/segments.ts';
import type { ClusterView, HostView, InstanceView } from '../../../sim/aurora/view/view.ts';
import type { QuestionMoment } from '../question.ts';
import { activeRepairsOf, spareHostsFor } from './active-repairs.ts';

/**
 * The geometry of the repair picture. It shows one set of six segments, or the old and new sets
 * during a membership change.
 */
export interface RepairLayout {
  readonly oldSet: Hexagon;
  readonly newSet: Hexagon | null;
  /** The route from the source segment to the new segment, or null if no data is being copied. */
  readonly ribbon: Route | null;
  /** The storage nodes that hold no segment of the group. Empty while two sets are shown. */
  readonly spares: readonly { readonly host: HostView; readonly box: Rect }[];
  readonly writer: { readonly instance: InstanceView; readonly box: Rect } | undefined;
  readonly scale: number;
}

/** Returns the midpoint and direction of the outer side of a slot's sector. */
function sectorSideAt({ x, y, r }: Hexagon, slot: string): RibbonEndpoint {
  const [a, b] = sectorSide(slot, r);
  const [dx, dy] = [(a.x + b.x) / 2, (a.y + b.y) / 2];
  return { x: x + dx, y: y + dy, angleDeg: (Math.atan2(dx, -dy) * 180) / Math.PI };
}

const SPARE_POSITIONS = {
  wide: { A: [390, 318], B: [720, 540], C: [1_050, 318] },
  narrow: { A: [32, 238], B: [195, 400], C: [358, 238] },
} as const;

const WRITER_POSITIONS = {
  wide: { A: [430, 130], B: [900, 560], C: [1_010, 130] },
  narrow: { A: [68, 90], B: [300, 420], C: [322, 90] },
} as const;

function placeWriter(view: ClusterView, at: Point | undefined): RepairLayout['writer'] {
  const instance = volumeOwner(view);
  return instance && at && { instance, box: centeredRect(at, 116, 44) };
}

const distanceToRoute = ({ x, y }: Point, { samples }: Route): number | undefined =>
  min(range(0, samples.length, 2), (i) =>
    Math.hypot((samples[i] ?? 0) - x, (samples[i + 1] ?? 0) - y),
  );

/** Lays out one set of six segments in the center, with the spare nodes around it. */
function layoutSingleSet(
  { view, group }: QuestionMoment,
  { narrow, scale, toScreen }: QuestionViewport,
): RepairLayout {
  const oldSet = {
    ...toScreen(narrow ? 195 : 720, narrow ? 238 : 318),
    r: (narrow ? 118 : 176) * scale,
  };
  const spares = spareHostsFor(view, group).map((host) => {
    const [x, y] = SPARE_POSITIONS[narrow ? 'narrow' : 'wide'][host.az];
    return {
      host,
      box: centeredRect(
        toScreen(x, y),
        Math.max(48, narrow ? 0 : 76 * scale),
        Math.max(36, 44 * scale),
      ),
    };
  });
  const [x, y] = WRITER_POSITIONS[narrow ? 'narrow' : 'wide'][volumeOwner(view)?.az ?? 'A'];
  const writer = placeWriter(view, toScreen(x, y));
  return { oldSet, newSet: null, ribbon: null, spares, writer, scale };
}

/**
 * Lays out the repair picture. During a repair it shows the old and new membership sets, placed so
 * that the new segment faces the old set, from which its data is copied.
 */
export function layoutRepair(moment: QuestionMoment, viewport: QuestionViewport): RepairLayout {
  const { group } = moment;
  const [first] = activeRepairsOf(group);
  if (!first) return layoutSingleSet(moment, viewport);
  const { narrow, scale, toScreen } = viewport;
  const side = 'abc'.includes(first.slot) ? -1 : 1;
  const above = 'cd'.includes(first.slot) ? 1 : -1;
  const hexagon = (sign: 1 | -1): Hexagon => ({
    ...(narrow
      ? toScreen(195 + sign * side * 86, 253 + sign * above * 97)
      : toScreen(720 + sign * side * 348, 310)),
    r: (narrow ? 92 : 172) * scale,
  });
  const [oldSet, newSet] = [hexagon(1), hexagon(-1)];
  const sourceSegment = group.segments.slice(0, 6).find(({ host }) => host === first.source);
  const minPx = (narrow ? 56 : 90) * scale;
  const ribbon =
    sourceSegment &&
    ribbonRoute(sectorSideAt(oldSet, sourceSegment.slot), sectorSideAt(newSet, first.slot), minPx);
  // The writer takes whichever free place between the sets is farther from the copy.
  const places = [1, -1].map((sign) =>
    narrow
      ? toScreen(195 + sign * side * above * 122, 253 - sign * 150)
      : toScreen(720, 290 - sign * 180),
  );
  const at = greatest(places, (place) => (ribbon ? distanceToRoute(place, ribbon) : 0));
  const writer = placeWriter(moment.view, at);
  return { oldSet, newSet, ribbon: ribbon ?? null, spares: [], writer, scale };
}
