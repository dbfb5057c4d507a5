import type { ClusterView, GroupView } from '../../../sim/aurora/view/view.ts';
import type { Rect } from '../drawing/display.ts';
import { polygonPath } from '../drawing/geometry.ts';
import { outlineCorners, outlinePath } from '../drawing/hexagon.ts';
import type { Pen } from '../drawing/pen.ts';
import { ROOT_3 } from '../fleet/comb.ts';
import { CLOSED, COUNTED, sectorsPath, UNIT } from '../fleet/shapes.ts';
import {
  drawGroupHexagon,
  type Hexagon,
  hexagonRect,
  type SegmentAppearance,
  segmentSectorRect,
  segmentSectorsOf,
  segmentStyle,
} from './copies.ts';
import { type Honeycomb, honeycombIn } from './honeycomb.ts';
import type { QuestionViewport } from './question-room.ts';
import { seatsIn } from './seats.ts';

/** One group of the run, and where it stands. */
interface Seated {
  readonly group: GroupView;
  readonly at: Hexagon;
}

/** A volume: one of its groups large, the others around it, and room for those to come. */
export interface Volume {
  readonly grid: Honeycomb;
  readonly large: Seated;
  readonly others: readonly Seated[];
  /** Where the next group will be. */
  readonly next: Hexagon | undefined;
}

/** What there is to be shown of it. */
export interface VolumeParts {
  readonly view: ClusterView;
  /** The group that is held large. */
  readonly large: GroupView;
  /** So many groups there may be. */
  readonly maxGroups: number;
}

export function volumeIn(
  { view, large, maxGroups }: VolumeParts,
  viewport: QuestionViewport,
): Volume {
  const grid = honeycombIn(viewport, maxGroups - 1);
  const others = view.groups.filter((group) => group !== large);
  const seats = seatsIn(grid, viewport, others.length + 1);
  return {
    grid,
    large: { group: large, at: grid.large },
    others: seats.flatMap((at, i) => {
      const group = others[i];
      return group ? [{ group, at }] : [];
    }),
    next: seats[others.length],
  };
}

/** How much of its place a small hexagon takes. */
const SHARE = 0.8;

/** Room for groups: thousands of hexagons in one woven area. */
export function drawVolumeCapacity(pen: Pen, { grid }: Volume): void {
  const { large, r, area, over, gap } = grid;
  const nothing = { fill: pen.colors.stage };
  const [tileW, tileH] = [ROOT_3 * r, 3 * r];
  // A tile has one whole hexagon, and the quarters of four others.
  const middles = [0, 1].flatMap((x) => [-0.5, 2.5].map((y) => [x * tileW, y * r] as const));
  const d = [[tileW / 2, r] as const, ...middles]
    .map(([x, y]) => polygonPath(outlineCorners(r * SHARE, { x, y }), 3))
    .join('');
  const at = { x: large.x - tileW / 2, y: large.y - r };
  pen.weave('room', 'band', area, { at, tileW, tileH, parts: [{ d, fill: pen.colors.line }] });
  over.forEach((rest, i) => {
    pen.rect(`over ${i}`, 'band', rest, 0, nothing);
  });
  pen.poly('gap', 'band', gap, nothing, true);
}

/** Smaller ones show no copies. */
const MIN_SECTORS_RADIUS_PX = 11;

/** Whether all pages of a group are taken, or it has been added last, to be filled. */
export type GroupAppearance = Extract<SegmentAppearance, 'full' | 'change' | 'rest'>;

/** A group beside the large one; too small for its copies, it is red where writes wait. */
function drawSmall(
  pen: Pen,
  { group, at }: Seated,
  view: ClusterView,
  appearance: GroupAppearance,
): void {
  const { colors } = pen;
  const { x, y, r } = at;
  const well = segmentStyle(appearance, colors);
  clear(pen, at);
  if (r < MIN_SECTORS_RADIUS_PX) {
    const how = group.writesOk ? well : { fill: colors.fail };
    pen.path('all', 'sector', outlinePath(r * 0.9), [x, y, 1], how);
    return;
  }
  const place = [x, y, r / UNIT] as const;
  const sectors = segmentSectorsOf({ view, group }, () => appearance);
  const alive = sectors.reduce(
    (bits, sector, i) => bits | (sector.appearance === 'dead' ? 0 : 1 << i),
    0,
  );
  const stroke = group.writesOk ? colors.lineStrong : colors.failStroke;
  pen.path('outline', 'seal', CLOSED, place, { fill: colors.surface, stroke, width: 1.25 });
  pen.path('alive', 'sector', sectorsPath(alive, COUNTED), place, well);
  if (alive === ALL) return;
  const dead = { stroke: colors.failStroke, width: 1.25 };
  pen.path('dead', 'sector', sectorsPath(ALL - alive, COUNTED), place, dead);
}

const ALL = 63;

const clear = (pen: Pen, { x, y, r }: Hexagon): void =>
  pen.path('place', 'band', outlinePath(r * 1.2), [x, y, 1], { fill: pen.colors.stage });

/** Six machines are asked to carry one more group. */
function drawComing(pen: Pen, at: Hexagon): void {
  const stroke = { stroke: pen.colors.redoStroke, width: 1.75, dash: [1, 4] };
  clear(pen, at);
  pen.path('coming', 'seal', outlinePath(at.r * 0.95), [at.x, at.y, 1], stroke);
}

/** The groups that there are; `looks`: how each is, by its number. */
export function drawGroups(
  pen: Pen,
  { large, others, next }: Volume,
  view: ClusterView,
  looks: readonly GroupAppearance[],
): void {
  const appearanceOf = ({ group }: Seated): GroupAppearance => looks[group.id] ?? 'rest';
  const sectors = segmentSectorsOf({ view, group: large.group }, () => appearanceOf(large));
  drawGroupHexagon(pen, large.at, sectors, { big: '10', small: 'GB' });
  for (const each of others)
    pen.for(`group:${each.group.id}`, 1, () => drawSmall(pen, each, view, appearanceOf(each)));
  if (view.control.growing && next) drawComing(pen, next);
}

/** Where everything is, for whoever moves between pictures. */
export const volumePlaces = (
  { large, others }: Volume,
  view: ClusterView,
): Readonly<Record<string, Rect>> => ({
  ...Object.fromEntries(others.map(({ group, at }) => [`group:${group.id}`, hexagonRect(at)])),
  [`group:${large.group.id}`]: hexagonRect(large.at),
  group: hexagonRect(large.at),
  ...Object.fromEntries(
    segmentSectorsOf({ view, group: large.group }, () => 'full').map(({ host, slot }) => [
      host,
      segmentSectorRect(large.at, slot),
    ]),
  ),
});
