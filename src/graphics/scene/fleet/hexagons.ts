import type { FleetSegment, SlotStatus } from '../../../analysis/history/fleet/fleet.ts';
import { isDownOrPartitioned } from '../../../status/components/copies.ts';
import type { PaintStyle } from '../drawing/display.ts';
import { type HexagonShape, sectorCenter, sectorPath } from '../drawing/hexagon.ts';
import type { Pen } from '../drawing/pen.ts';
import { hatchPath } from '../drawing/sector-hatch.ts';
import { mixed } from '../theme/colour.ts';
import { faces } from '../theme/fonts.ts';
import type { Shades } from '../theme/shades.ts';
import { type Cell, cellsIn } from './comb.ts';
import type { FleetPlan, Tones } from './plan.ts';
import { brokenPath, CLOSED, COUNTED, filledPath, NAMED, sectorsPath, UNIT } from './shapes.ts';
import { drawStripes, stripesIn } from './stripes.ts';

/** From here on a hexagon has room for its number under the count. */
const NUMBER_R = 26;
/** From here on a whole group's count is worth its room. */
const ALL_COUNTS_R = 20;
/** From here on points and epoch have room in the middle. */
const FIGURES_R = 92;

/** Groups one by one: with counts, or with members and figures as well. */
export function drawHexagons(pen: Pen, plan: FleetPlan): void {
  const { grid, size, detail } = plan;
  for (const cell of cellsIn(grid, size.widthPx, size.heightPx))
    pen.for(`PG ${cell.at}`, 1, () =>
      detail === 'names' ? drawNamed(pen, plan, cell) : drawCounted(pen, plan, cell),
    );
}

/** Sectors that answer are one path, those that do not are another, hatched. */
function drawCounted(pen: Pen, plan: FleetPlan, cell: Cell): void {
  const { fleet, grid, tones } = plan;
  const health = fleet.health[cell.at] ?? 0;
  const mask = fleet.reachableMasks[cell.at] ?? 0;
  const at = [cell.x, cell.y, grid.r / UNIT] as const;
  const fill = tones.fill[health] ?? '';
  if (mask > 0) pen.path('up', 'sector', sectorsPath(mask, COUNTED), at, { fill });
  if (mask < 63) {
    const downStyle = { stroke: pen.colors.failStroke, width: 1.25, dash: [7, 6] };
    pen.path('gone', 'sector', sectorsPath(63 - mask, COUNTED), at, downStyle);
    drawOutline(pen, plan, cell, mask);
  }
  drawHealing(pen, plan, cell);
  if (grid.r >= ALL_COUNTS_R || health < 4) drawCount(pen, plan, cell);
  if (grid.r >= NUMBER_R)
    pen.text('number', String(cell.at), cell.x, cell.y + 11, {
      face: 'micro',
      fill: pen.colors.muted,
      align: 'center',
      maxWidth: grid.r * 0.8,
    });
}

/** Copies that catch up, or are being filled. */
function drawHealing(pen: Pen, { fleet, grid }: FleetPlan, { at, x, y }: Cell): void {
  const mask = fleet.repairingMasks[at] ?? 0;
  if (mask > 0)
    pen.path('healing', 'sector', sectorsPath(mask, COUNTED), [x, y, grid.r / UNIT], {
      fill: pen.colors.page,
    });
}

function drawCount(pen: Pen, { fleet, grid, tones }: FleetPlan, { at, x, y }: Cell): void {
  const numbered = grid.r >= NUMBER_R;
  pen.text('count', String(fleet.healthyCounts[at] ?? 0), x, y + (numbered ? -1 : 4.5), {
    face: grid.r >= 34 ? 'countSmall' : 'caption',
    fill: tones.text[fleet.health[at] ?? 0] ?? '',
    align: 'center',
  });
}

/** Closed while writes go on; broken into the sides of those who answer while they wait. */
function drawOutline(pen: Pen, plan: FleetPlan, { at, x, y }: Cell, mask: number): void {
  const { fleet, grid, tones } = plan;
  const where = [x, y, grid.r / UNIT] as const;
  const stroke = tones.outline[fleet.health[at] ?? 0] ?? '';
  const width = grid.r >= 48 ? 2 : 1.25;
  if (fleet.writesOk[at] === 1) pen.path('seal', 'seal', CLOSED, where, { stroke, width });
  else pen.path('open', 'seal', brokenPath(mask), where, { stroke, width: width + 0.5 });
}

function drawNamed(pen: Pen, plan: FleetPlan, cell: Cell): void {
  for (let k = 0; k < 6; k++) {
    const segment = plan.fleet.segmentAt(cell.at, k);
    if (segment) drawMember(pen, plan, cell, segment);
  }
  drawOutline(pen, plan, cell, plan.fleet.reachableMasks[cell.at] ?? 0);
  drawMiddle(pen, plan, cell);
}

function drawMember(pen: Pen, plan: FleetPlan, cell: Cell, segment: FleetSegment): void {
  const { slot, status } = segment;
  const scale = plan.grid.r / UNIT;
  const at = [cell.x, cell.y, scale] as const;
  const percent = percentOf(plan, cell.at, slot);
  if (status.name === 'filling')
    pen.path(`filled ${slot}`, 'state', filledPath(slot, NAMED, percent ?? 0), at, {
      fill: blueOf(pen.colors),
    });
  const how = sectorStyle(pen.colors, plan.tones, status, plan.fleet.health[cell.at] ?? 0, scale);
  pen.path(`sector ${slot}`, 'sector', sectorPath(slot, NAMED), at, how);
  if (isDownOrPartitioned(status))
    pen.path(`hatch ${slot}`, 'state', hatchPath(slot, NAMED, Math.round(7 / scale)), at, {
      stroke: pen.colors.failStroke,
      width: 1,
    });
  drawName(pen, plan, cell, segment, percent);
}

/** What stands under a host's name in its sector; empty for a copy at rest. */
function badgeOf({ name, icon, label }: SlotStatus, percent: number | null): string {
  if (icon === null) return '';
  return name === 'filling' && percent !== null ? `${percent}%` : label;
}

/** The host of a sector, and under it what the copy is doing when that is not nothing. */
function drawName(
  pen: Pen,
  { grid, tones, fleet }: FleetPlan,
  cell: Cell,
  segment: FleetSegment,
  percent: number | null,
): void {
  const { slot, status, host } = segment;
  const middle = middleOf(slot, NAMED, grid.r / UNIT);
  const label = grid.r >= FIGURES_R ? badgeOf(status, percent) : '';
  const badge = pen.measure(label, faces.micro.font) <= 0.6 * grid.r ? label : '';
  const [x, y] = [cell.x + middle.x, cell.y + middle.y + (badge ? -1 : 4.5)];
  const isUnavailable = isDownOrPartitioned(status);
  const background = sectorStyle(pen.colors, tones, status, fleet.health[cell.at] ?? 0, 1).fill;
  const fill = isUnavailable
    ? pen.colors.failText
    : background === pen.colors.text
      ? pen.colors.stage
      : pen.colors.text;
  const how = { fill, align: 'center' } as const;
  const maxWidth = NARROWEST * grid.r;
  const face = pen.measure(host.id, faces.name.font) <= maxWidth ? 'name' : 'micro';
  if (pen.measure(host.id, faces[face].font) > maxWidth) return;
  if (isUnavailable) drawLabelBackdrop(pen, slot, x, y, badge);
  pen.text(`host ${slot}`, host.id, x, y, { face, ...how });
  if (badge) pen.text(`badge ${slot}`, badge, x, y + 13, { face: 'micro', ...how });
}

/** Width of the narrowest sectors, those at the sides, in radii: longer names are left out everywhere. */
const NARROWEST = 0.38;

/** Letters do not stand on strokes. */
function drawLabelBackdrop(pen: Pen, slot: string, x: number, y: number, badge: string): void {
  const w = badge ? Math.max(46, pen.measure(badge, faces.micro.font) + 6) : 26;
  const box = { x: x - w / 2, y: y - 13, w, h: badge ? 31 : 18 };
  pen.rect(`plate ${slot}`, 'state', box, 4, { fill: pen.colors.stage });
}

const middleOf = (slot: string, shape: HexagonShape, scale: number) => {
  const { x, y } = sectorCenter(slot, shape);
  return { x: x * scale, y: y * scale };
};

/** How much of the copy that is to take a place over has arrived. */
function percentOf({ fleet }: FleetPlan, group: number, slot: string): number | null {
  const place = fleet.groupView(group)?.places.find((each) => each.slot === slot);
  return place?.replacement?.percent ?? null;
}

/** What is on its way to a copy. */
const blueOf = ({ page, stage }: Shades): string => mixed(page, stage, 0.6);

/** Each state differs by fill and by the dashes of its outline; `health` is that of its group. */
export function sectorStyle(
  colors: Shades,
  tones: Tones,
  { name }: SlotStatus,
  health: number,
  scale: number,
): PaintStyle {
  const dashed = (...dash: readonly number[]) => ({ dash: dash.map((each) => each / scale) });
  switch (name) {
    case 'catching up':
      return { fill: blueOf(colors), stroke: colors.pageStroke, width: 1.25, ...dashed(8, 3) };
    case 'to come':
    case 'filling':
      return { stroke: colors.pageText, width: 1.5, ...dashed(1, 3) };
    case 'suspected':
      return { stroke: colors.warnText, width: 1.5, ...dashed(5, 3) };
    case 'down':
      return { stroke: colors.failStroke, width: 1.25, ...dashed(4, 3) };
    case 'isolated':
      return { stroke: colors.failStroke, width: 1.5 };
    case 'replaced':
    case 'not counted':
      return { stroke: colors.ghost, width: 1, ...dashed(1, 3) };
    default:
      return { fill: tones.tint[health] ?? '', stroke: tones.outline[health] ?? '', width: 1 };
  }
}

/** What stands where in a middle; the lower, the further from the top. */
interface Middle {
  readonly numberY: number;
  readonly numberFace: 'name' | 'micro';
  readonly countY: number;
  readonly countFace: 'countLarge' | 'count' | 'countSmall';
  readonly stripesY: number;
  /** Whether it has room for how far the group has come. */
  readonly figures: boolean;
}

const SMALL: Middle = {
  numberY: 15,
  numberFace: 'micro',
  countY: 3,
  countFace: 'countSmall',
  stripesY: 0,
  figures: false,
};
const LARGE: Middle = {
  numberY: -24,
  numberFace: 'name',
  countY: 5,
  countFace: 'countLarge',
  stripesY: 0,
  figures: true,
};
/** Stripes stand between the two. */
const LARGE_STRIPED: Middle = { ...LARGE, numberY: -28, countFace: 'count', stripesY: -23 };
/** Stripes stand above both. */
const SMALL_STRIPED: Middle = { ...SMALL, numberY: 17, countY: 5, stripesY: -18 };

function middleFor(r: number, stripes: ReturnType<typeof stripesIn>): Middle {
  if (stripes !== null) return stripes === 'large' ? LARGE_STRIPED : SMALL_STRIPED;
  return r < FIGURES_R ? SMALL : LARGE;
}

/** Copies that answer, the group's number, and with enough room how far it is durable. */
function drawMiddle(pen: Pen, plan: FleetPlan, cell: Cell): void {
  const { fleet, grid, tones } = plan;
  const { at, x } = cell;
  const group = fleet.groupView(at);
  const pages = fleet.pages(at);
  const stripes = pages && stripesIn(grid.r, pages.size);
  const middle = middleFor(grid.r, stripes);
  const { numberY, numberFace, countY, countFace, figures } = middle;
  // Without figures below, number and count stand in the very middle.
  const y = cell.y + (figures && group === null ? 12 : 0);
  const fill = tones.text[fleet.health[at] ?? 0] ?? '';
  const centered = { align: 'center' } as const;
  if (pages && stripes) {
    const row = { x, y: y + middle.stripesY, r: grid.r };
    drawStripes(pen, pages, row, stripes);
  }
  pen.text('number', `PG ${at}`, x, y + numberY, {
    face: numberFace,
    fill: pen.colors.text,
    ...centered,
    maxWidth: 0.8 * grid.r,
  });
  pen.text('count', String(fleet.healthyCounts[at] ?? 0), x, y + countY, {
    face: countFace,
    fill,
    ...centered,
  });
  if (!figures || group === null) return;
  const quiet = { face: 'microMono', fill: pen.colors.muted, ...centered } as const;
  pen.text('pgcl', `PGCL ${group.pgcl}`, x, y + 20, { ...quiet, maxWidth: 0.85 * grid.r });
  pen.text('epoch', `epoch ${group.membershipEpoch}`, x, y + 33, {
    ...quiet,
    face: 'micro',
    maxWidth: 0.6 * grid.r,
  });
}
