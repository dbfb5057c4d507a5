import type { FleetSegment, SlotStatus } from '../../../analysis/history/fleet/fleet.ts';
import { isDownOrPartitioned } from '../../../status/components/segments.ts';
import type { PaintStyle } from '../drawing/display-list.ts';
import { type HexagonShape, sectorCenter, sectorPath } from '../drawing/hexagon.ts';
import type { Pen } from '../drawing/pen.ts';
import { sectorHatchPath } from '../drawing/sector-hatch.ts';
import { mixColors } from '../theme/color.ts';
import { canvasFonts } from '../theme/fonts.ts';
import type { SceneColors } from '../theme/scene-colors.ts';
import { drawCountWithUnit } from './count-with-unit.ts';
import { type HexCell, visibleCells } from './hex-grid.ts';
import type { FleetLayout, HealthColors } from './layout.ts';
import {
  CLOSED_OUTLINE_PATH,
  COMPACT_HEXAGON,
  DETAILED_HEXAGON,
  partialOutlinePath,
  partlyFilledSectorPath,
  sectorsPath,
  UNIT_RADIUS,
} from './shapes.ts';
import { chooseStripeSize, drawPageStripes } from './stripes.ts';

/** The minimum radius at which the group number fits under the segment count. */
const GROUP_NUMBER_MIN_RADIUS = 26;
/** The minimum radius at which fully healthy groups also show their segment count. */
const ALL_COUNTS_MIN_RADIUS = 20;
/** The minimum radius at which the PGCL and epoch fit in the center. */
const DETAILS_MIN_RADIUS = 92;

/**
 * Draws each visible group as its own hexagon, either compact (with a segment count) or detailed
 * (with host names too).
 */
export function drawGroupHexagons(pen: Pen, layout: FleetLayout): void {
  const { grid, size, detail } = layout;
  for (const cell of visibleCells(grid, size.widthPx, size.heightPx))
    pen.withOwner(`PG ${cell.group}`, 1, () =>
      detail === 'names'
        ? drawDetailedGroup(pen, layout, cell)
        : drawCompactGroup(pen, layout, cell),
    );
}

/**
 * Draws a group as a compact hexagon, with one filled path for the reachable segments and one
 * dashed path for the others.
 */
function drawCompactGroup(pen: Pen, layout: FleetLayout, cell: HexCell): void {
  const { fleet, grid, healthColors } = layout;
  const health = fleet.health[cell.group] ?? 0;
  const mask = fleet.reachableMasks[cell.group] ?? 0;
  const at = [cell.x, cell.y, grid.r / UNIT_RADIUS] as const;
  const fill = healthColors.fill[health] ?? '';
  if (mask > 0) pen.path('up', 'sector', sectorsPath(mask, COMPACT_HEXAGON), at, { fill });
  if (mask < 63) {
    const downStyle = { stroke: pen.colors.failStroke, width: 1.25, dash: [7, 6] };
    pen.path('gone', 'sector', sectorsPath(63 - mask, COMPACT_HEXAGON), at, downStyle);
    drawOutline(pen, layout, cell, mask);
  }
  drawRepairingSectors(pen, layout, cell);
  if (grid.r >= ALL_COUNTS_MIN_RADIUS || health < 4) drawCount(pen, layout, cell);
  if (grid.r >= GROUP_NUMBER_MIN_RADIUS)
    pen.text('number', String(cell.group), cell.x, cell.y + 11, {
      face: 'micro',
      fill: pen.colors.muted,
      align: 'center',
      maxWidth: grid.r * 0.8,
    });
}

/** Highlights the segments that are catching up or being hydrated. */
function drawRepairingSectors(
  pen: Pen,
  { fleet, grid }: FleetLayout,
  { group, x, y }: HexCell,
): void {
  const mask = fleet.repairingMasks[group] ?? 0;
  if (mask > 0)
    pen.path(
      'healing',
      'sector',
      sectorsPath(mask, COMPACT_HEXAGON),
      [x, y, grid.r / UNIT_RADIUS],
      {
        fill: pen.colors.page,
      },
    );
}

function drawCount(
  pen: Pen,
  { fleet, grid, healthColors }: FleetLayout,
  { group, x, y }: HexCell,
): void {
  const numbered = grid.r >= GROUP_NUMBER_MIN_RADIUS;
  pen.text('count', String(fleet.healthyCounts[group] ?? 0), x, y + (numbered ? -1 : 4.5), {
    face: grid.r >= 34 ? 'countSmall' : 'caption',
    fill: healthColors.text[fleet.health[group] ?? 0] ?? '',
    align: 'center',
  });
}

/**
 * Draws a closed outline if the group can accept writes. Otherwise, draws only the sides of the
 * reachable segments.
 */
function drawOutline(pen: Pen, layout: FleetLayout, { group, x, y }: HexCell, mask: number): void {
  const { fleet, grid, healthColors } = layout;
  const transform = [x, y, grid.r / UNIT_RADIUS] as const;
  const stroke = healthColors.outline[fleet.health[group] ?? 0] ?? '';
  const width = grid.r >= 48 ? 2 : 1.25;
  if (fleet.writesOk[group] === 1)
    pen.path('seal', 'seal', CLOSED_OUTLINE_PATH, transform, { stroke, width });
  else
    pen.path('open', 'seal', partialOutlinePath(mask), transform, { stroke, width: width + 0.5 });
}

function drawDetailedGroup(pen: Pen, layout: FleetLayout, cell: HexCell): void {
  for (let k = 0; k < 6; k++) {
    const segment = layout.fleet.segmentAt(cell.group, k);
    if (segment) drawMember(pen, layout, cell, segment);
  }
  drawOutline(pen, layout, cell, layout.fleet.reachableMasks[cell.group] ?? 0);
  drawCenter(pen, layout, cell);
}

function drawMember(pen: Pen, layout: FleetLayout, cell: HexCell, segment: FleetSegment): void {
  const { slot, status } = segment;
  const scale = layout.grid.r / UNIT_RADIUS;
  const at = [cell.x, cell.y, scale] as const;
  const percent = repairPercent(layout, cell.group, slot);
  if (status.name === 'hydrating')
    pen.path(
      `filled ${slot}`,
      'state',
      partlyFilledSectorPath(slot, DETAILED_HEXAGON, percent ?? 0),
      at,
      {
        fill: repairFill(pen.colors),
      },
    );
  const style = sectorStyle(
    pen.colors,
    layout.healthColors,
    status,
    layout.fleet.health[cell.group] ?? 0,
    scale,
  );
  pen.path(`sector ${slot}`, 'sector', sectorPath(slot, DETAILED_HEXAGON), at, style);
  if (isDownOrPartitioned(status))
    pen.path(
      `hatch ${slot}`,
      'state',
      sectorHatchPath(slot, DETAILED_HEXAGON, Math.round(7 / scale)),
      at,
      {
        stroke: pen.colors.failStroke,
        width: 1,
      },
    );
  drawHostLabel(pen, layout, cell, segment, percent);
}

/** Returns the status text under a sector's host name, or an empty string for a healthy segment. */
function badgeText({ name, icon, label }: SlotStatus, percent: number | null): string {
  if (icon === null) return '';
  return name === 'hydrating' && percent !== null ? `${percent}%` : label;
}

/**
 * Labels a sector with its host's name and, if there is space, the status of a segment that is not
 * healthy.
 */
function drawHostLabel(
  pen: Pen,
  { grid, healthColors, fleet }: FleetLayout,
  cell: HexCell,
  segment: FleetSegment,
  percent: number | null,
): void {
  const { slot, status, host } = segment;
  const center = scaledSectorCenter(slot, DETAILED_HEXAGON, grid.r / UNIT_RADIUS);
  const label = grid.r >= DETAILS_MIN_RADIUS ? badgeText(status, percent) : '';
  const badge = pen.measure(label, canvasFonts.micro.font) <= 0.6 * grid.r ? label : '';
  const [x, y] = [cell.x + center.x, cell.y + center.y + (badge ? -1 : 4.5)];
  const isUnavailable = isDownOrPartitioned(status);
  const background = sectorStyle(
    pen.colors,
    healthColors,
    status,
    fleet.health[cell.group] ?? 0,
    1,
  ).fill;
  const fill = isUnavailable
    ? pen.colors.failText
    : background === pen.colors.text
      ? pen.colors.stage
      : pen.colors.text;
  const style = { fill, align: 'center' } as const;
  const maxWidth = MIN_SECTOR_WIDTH_RATIO * grid.r;
  const face = pen.measure(host.id, canvasFonts.name.font) <= maxWidth ? 'name' : 'micro';
  if (pen.measure(host.id, canvasFonts[face].font) > maxWidth) return;
  if (isUnavailable) drawLabelBackdrop(pen, slot, x, y, badge);
  pen.text(`host ${slot}`, host.id, x, y, { face, ...style });
  if (badge) pen.text(`badge ${slot}`, badge, x, y + 13, { face: 'micro', ...style });
}

/**
 * The width of the narrowest sectors (left and right), as a fraction of the radius. A host name
 * wider than this is omitted, whichever sector it belongs to.
 */
const MIN_SECTOR_WIDTH_RATIO = 0.38;

/** Draws a solid background behind a label, so that hatching does not obscure it. */
function drawLabelBackdrop(pen: Pen, slot: string, x: number, y: number, badge: string): void {
  const w = badge ? Math.max(46, pen.measure(badge, canvasFonts.micro.font) + 6) : 26;
  const box = { x: x - w / 2, y: y - 13, w, h: badge ? 31 : 18 };
  pen.rect(`plate ${slot}`, 'state', box, 4, { fill: pen.colors.stage });
}

const scaledSectorCenter = (slot: string, shape: HexagonShape, scale: number) => {
  const { x, y } = sectorCenter(slot, shape);
  return { x: x * scale, y: y * scale };
};

/**
 * Returns the percentage that the slot's replacement segment has copied, or null if there is no
 * replacement.
 */
function repairPercent({ fleet }: FleetLayout, group: number, slot: string): number | null {
  const place = fleet.groupView(group)?.places.find((each) => each.slot === slot);
  return place?.replacement?.percent ?? null;
}

/** Returns the fill color of a segment that is catching up or being hydrated. */
const repairFill = ({ page, stage }: SceneColors): string => mixColors(page, stage, 0.6);

/**
 * Returns a sector's style. Statuses differ in both fill and dash pattern. `health` is the health
 * level of the segment's group.
 */
export function sectorStyle(
  colors: SceneColors,
  tones: HealthColors,
  { name }: SlotStatus,
  health: number,
  scale: number,
): PaintStyle {
  const dashed = (...dash: readonly number[]) => ({ dash: dash.map((each) => each / scale) });
  switch (name) {
    case 'catching up':
      return { fill: repairFill(colors), stroke: colors.pageStroke, width: 1.25, ...dashed(8, 3) };
    case 'pending':
    case 'hydrating':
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
      return {
        fill: tones.labeledFill[health] ?? '',
        stroke: tones.outline[health] ?? '',
        width: 1,
      };
  }
}

/**
 * The fonts and positions of the labels in a hexagon's center. Y values are offsets from the
 * center, positive downward.
 */
interface CenterLayout {
  readonly numberY: number;
  readonly numberFace: 'name' | 'micro';
  readonly countY: number;
  readonly countFace: 'countLarge' | 'count' | 'countSmall';
  readonly stripesY: number;
  /** True if there is space for the group's PGCL and epoch. */
  readonly showsDetails: boolean;
}

const SMALL_CENTER: CenterLayout = {
  numberY: 15,
  numberFace: 'micro',
  countY: 3,
  countFace: 'countSmall',
  stripesY: 0,
  showsDetails: false,
};
const LARGE_CENTER: CenterLayout = {
  numberY: -24,
  numberFace: 'name',
  countY: 5,
  countFace: 'countLarge',
  stripesY: 0,
  showsDetails: true,
};
/** The page stripes go between the group number and the segment count. */
const LARGE_STRIPED_CENTER: CenterLayout = {
  ...LARGE_CENTER,
  numberY: -28,
  countFace: 'count',
  stripesY: -23,
};
/** The page stripes go above the segment count and the group number. */
const SMALL_STRIPED_CENTER: CenterLayout = {
  ...SMALL_CENTER,
  numberY: 17,
  countY: 5,
  stripesY: -18,
};

function chooseCenterLayout(r: number, stripes: ReturnType<typeof chooseStripeSize>): CenterLayout {
  if (stripes !== null) return stripes === 'large' ? LARGE_STRIPED_CENTER : SMALL_STRIPED_CENTER;
  return r < DETAILS_MIN_RADIUS ? SMALL_CENTER : LARGE_CENTER;
}

/**
 * Draws a hexagon's center: the number of available segments, the group number and, if they fit,
 * the page stripes, PGCL and epoch.
 */
function drawCenter(pen: Pen, layout: FleetLayout, cell: HexCell): void {
  const { fleet, grid, healthColors } = layout;
  const { group: at, x } = cell;
  const group = fleet.groupView(at);
  const pages = fleet.pages(at);
  const stripes = pages && chooseStripeSize(grid.r, pages.size);
  const center = chooseCenterLayout(grid.r, stripes);
  const { numberY, numberFace, countY, countFace, showsDetails } = center;
  // An extrapolated group has no PGCL or epoch to show, so move its group number and segment count
  // down to the center.
  const y = cell.y + (showsDetails && group === null ? 12 : 0);
  const fill = healthColors.text[fleet.health[at] ?? 0] ?? '';
  const centered = { align: 'center' } as const;
  if (pages && stripes) {
    const row = { x, y: y + center.stripesY, r: grid.r };
    drawPageStripes(pen, pages, row, stripes);
  }
  pen.text('number', `PG ${at}`, x, y + numberY, {
    face: numberFace,
    fill: pen.colors.text,
    ...centered,
    maxWidth: 0.8 * grid.r,
  });
  const count = [String(fleet.healthyCounts[at] ?? 0), canvasFonts[countFace]] as const;
  drawCountWithUnit(pen, { x, y: y + countY }, count, ['up', canvasFonts.caption], fill);
  if (!showsDetails || group === null) return;
  const mutedStyle = { face: 'microMono', fill: pen.colors.muted, ...centered } as const;
  pen.text('pgcl', `PGCL ${group.pgcl}`, x, y + 20, { ...mutedStyle, maxWidth: 0.85 * grid.r });
  pen.text('epoch', `epoch ${group.membershipEpoch}`, x, y + 33, {
    ...mutedStyle,
    face: 'micro',
    maxWidth: 0.6 * grid.r,
  });
}
