import { minIndex, range } from 'd3-array';
import type { SlotStatus, StorageFleet } from '../../../analysis/fleet/fleet.ts';
import type { GroupPages } from '../../../analysis/fleet/page-owners.ts';
import { center, rect } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { SegmentAppearance, SegmentSector } from '../lesson-diagrams/group-hexagon.ts';
import {
  drawGroupHexagon,
  drawHexagonLabel,
  hexagonHolePx,
  MIN_DETAILED_RADIUS_PX,
} from '../lesson-diagrams/group-hexagon.ts';
import type { PageUse } from '../lesson-diagrams/group-pages.ts';
import {
  drawGroupPages,
  drawPageKey,
  MIN_LABELED_HOLE_PX,
  PAGE_KEY_HEIGHT_PX,
} from '../lesson-diagrams/group-pages.ts';
import type { HexCell } from './hex-grid.ts';
import type { FleetLayout } from './layout.ts';
import { isDegraded } from './layout.ts';

/** The statuses that are not listed here are those of working segments. */
const APPEARANCES: Partial<Record<SlotStatus['name'], SegmentAppearance>> = {
  'catching up': 'behind',
  pending: 'copying',
  hydrating: 'copying',
  suspected: 'suspect',
  damaged: 'suspect',
  down: 'dead',
  empty: 'dead',
  isolated: 'partitioned',
  replaced: 'empty',
  'not counted': 'empty',
};

/** In a smaller hexagon, a number fits only without “group”. Each digit needs a larger one. */
const minPrefixedRadiusPx = (groupCount: number): number => 46 + 9 * `${groupCount - 1}`.length;

const sectorsOf = (fleet: StorageFleet, group: number): readonly SegmentSector[] =>
  range(6).flatMap((k) => {
    const segment = fleet.segmentAt(group, k);
    if (!segment) return [];
    const { slot, host, status } = segment;
    const place = fleet.groupView(group)?.places.find((each) => each.slot === slot);
    const percent = status.name === 'hydrating' ? place?.replacement?.percent : undefined;
    const label = percent === undefined ? status.label : `${percent}%`;
    const appearance = APPEARANCES[status.name] ?? 'idle';
    return { slot, appearance, percent, name: host.id, status: status.icon ? label : '' };
  });

function pageUses({ first, size, databases, free }: GroupPages): readonly PageUse[] {
  const uses = new Array<PageUse>(size).fill('internal');
  for (const page of free) uses[page - first] = 'free';
  for (const { index, tables } of databases)
    for (const page of tables.flatMap(({ pages }) => pages)) uses[page - first] = index;
  return uses;
}

/** Returns a group's pages if they are known, and large enough to tell apart. */
function visiblePages(fleet: StorageFleet, { group, r }: HexCell): GroupPages | null {
  const pages = hexagonHolePx(r) >= MIN_LABELED_HOLE_PX ? fleet.pages(group) : null;
  return pages && r > 12 * Math.sqrt(pages.size) ? pages : null;
}

function drawGroup(pen: Pen, fleet: StorageFleet, cell: HexCell, pages: GroupPages | null): void {
  const { group, r } = cell;
  const writesOk = fleet.writesOk[group] === 1;
  const fill = writesOk ? pen.colors.text : pen.colors.failText;
  const count = `${fleet.healthyCounts[group]}${r < MIN_DETAILED_RADIUS_PX ? '' : ' up'}`;
  drawGroupHexagon(pen, cell, sectorsOf(fleet, group), writesOk);
  if (pages) drawGroupPages(pen, cell, pageUses(pages), [`group ${group}`, count], fill);
  else if (r >= 20 || isDegraded(fleet, group)) {
    const isTight = r < minPrefixedRadiusPx(fleet.groupCount);
    drawHexagonLabel(pen, cell, count, isTight ? `${group}` : `group ${group}`, fill);
  }
}

/** Draws each group as its own hexagon and, if their pages are drawn, a key to the pages' owners. */
export function drawGroupHexagons(
  pen: Pen,
  { fleet, size }: FleetLayout,
  cells: readonly HexCell[],
): void {
  const owners = new Map<number, string>();
  for (const cell of cells) {
    const pages = visiblePages(fleet, cell);
    for (const { index, database } of pages?.databases ?? []) owners.set(index, database);
    pen.withOwner(`PG ${cell.group}`, 1, () => drawGroup(pen, fleet, cell, pages));
  }
  if (owners.size === 0) return;
  const strip = rect(0, size.heightPx - PAGE_KEY_HEIGHT_PX, size.widthPx, PAGE_KEY_HEIGHT_PX);
  pen.rect('key', 'label', strip, 0, { fill: pen.colors.stage });
  drawPageKey(pen, strip.w, center(strip).y, [
    ...owners,
    ['internal', 'system'],
    ['free', 'free page'],
  ]);
}

/** Draws the worst group of a large fleet, enlarged, in the middle of the others. */
export function drawWorstGroup(pen: Pen, { fleet, grid, options: { camera } }: FleetLayout): void {
  if (!grid.placement) return;
  const { x, y, r } = grid.placement.centerHole;
  const hexagon = {
    x: x * camera.k + camera.x,
    y: y * camera.k + camera.y,
    r: r * camera.k * 0.84,
  };
  const group = minIndex(fleet.healthyCounts, (count, at) => count + 6 * (fleet.health[at] ?? 0));
  const count = fleet.healthyCounts[group];
  const isTypical = fleet.healthyCounts.every((each) => each === count);
  // Each group has its own nodes, so the sectors are named by AZ.
  const sectors = sectorsOf(fleet, group).map((each) => ({ ...each, name: each.name?.[0] ?? '' }));
  drawGroupHexagon(pen, hexagon, sectors, fleet.writesOk[group] === 1);
  drawHexagonLabel(
    pen,
    hexagon,
    `${count} up`,
    isTypical ? ['every group', 'each'] : ['worst group', 'worst'],
  );
}
