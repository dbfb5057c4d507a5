import type { ClusterView, GroupView } from '../../../sim/aurora/view/view.ts';
import type { Rect } from '../drawing/display-list.ts';
import { polygonPath } from '../drawing/geometry.ts';
import { hexagonCorners, hexagonPath } from '../drawing/hexagon.ts';
import type { Pen } from '../drawing/pen.ts';
import { SQRT_3 } from '../fleet/hex-grid.ts';
import { CLOSED_OUTLINE_PATH, COMPACT_HEXAGON, sectorsPath, UNIT_RADIUS } from '../fleet/shapes.ts';
import { layoutGroupHexagons } from './group-positions.ts';
import { layoutVolumeHexGrid, type VolumeHexGrid } from './hex-grid.ts';
import type { QuestionViewport } from './question-viewport.ts';
import {
  drawGroupHexagon,
  type Hexagon,
  hexagonRect,
  type SegmentAppearance,
  segmentSectorRect,
  segmentSectorsOf,
  segmentStyle,
} from './segments.ts';

/** A protection group and its hexagon. */
interface PlacedGroup {
  readonly group: GroupView;
  readonly hexagon: Hexagon;
}

/**
 * The layout of a volume: one group drawn large, the others around it, and a grid that shows the
 * capacity for more.
 */
export interface VolumeDiagramLayout {
  readonly grid: VolumeHexGrid;
  readonly large: PlacedGroup;
  readonly others: readonly PlacedGroup[];
  /** The position of the next group to be added. */
  readonly next: Hexagon | undefined;
}

export interface VolumeDiagramInput {
  readonly view: ClusterView;
  /** The group to draw large. */
  readonly large: GroupView;
  /** The maximum number of groups in a volume. */
  readonly maxGroups: number;
}

export function layoutVolumeDiagram(
  { view, large, maxGroups }: VolumeDiagramInput,
  viewport: QuestionViewport,
): VolumeDiagramLayout {
  const grid = layoutVolumeHexGrid(viewport, maxGroups - 1);
  const others = view.groups.filter((group) => group !== large);
  const positions = layoutGroupHexagons(grid, viewport, others.length + 1);
  return {
    grid,
    large: { group: large, hexagon: grid.large },
    others: positions.flatMap((hexagon, i) => {
      const group = others[i];
      return group ? [{ group, hexagon }] : [];
    }),
    next: positions[others.length],
  };
}

/** The radius of a small hexagon, as a fraction of its cell's radius. */
const CELL_FILL_RATIO = 0.8;

/** Draws the volume's capacity as thousands of empty hexagons, using a single repeating pattern. */
export function drawVolumeCapacity(pen: Pen, { grid }: VolumeDiagramLayout): void {
  const { large, r, area, unusedAreas, gap } = grid;
  const background = { fill: pen.colors.stage };
  const [tileW, tileH] = [SQRT_3 * r, 3 * r];
  // A tile contains one whole hexagon and parts of four others.
  const centers = [0, 1].flatMap((x) => [-0.5, 2.5].map((y) => [x * tileW, y * r] as const));
  const d = [[tileW / 2, r] as const, ...centers]
    .map(([x, y]) => polygonPath(hexagonCorners(r * CELL_FILL_RATIO, { x, y }), 3))
    .join('');
  const at = { x: large.x - tileW / 2, y: large.y - r };
  pen.pattern('room', 'band', area, { at, tileW, tileH, parts: [{ d, fill: pen.colors.line }] });
  unusedAreas.forEach((rest, i) => {
    pen.rect(`over ${i}`, 'band', rest, 0, background);
  });
  pen.poly('gap', 'band', gap, background, true);
}

/** Smaller hexagons are drawn without sectors. */
const MIN_SECTORS_RADIUS_PX = 11;

/**
 * `full` if all of a group's pages are allocated, `change` if it is the newly added group, and
 * `rest` otherwise.
 */
export type GroupAppearance = Extract<SegmentAppearance, 'full' | 'redo' | 'idle'>;

/**
 * Draws one of the groups around the large one. If it is too small for sectors, it is a solid
 * hexagon, in red if its writes are blocked.
 */
function drawSmallGroup(
  pen: Pen,
  { group, hexagon }: PlacedGroup,
  view: ClusterView,
  appearance: GroupAppearance,
): void {
  const { colors } = pen;
  const { x, y, r } = hexagon;
  const healthyStyle = segmentStyle(appearance, colors);
  clearCell(pen, hexagon);
  if (r < MIN_SECTORS_RADIUS_PX) {
    const style = group.writesOk ? healthyStyle : { fill: colors.fail };
    pen.path('all', 'sector', hexagonPath(r * 0.9), [x, y, 1], style);
    return;
  }
  const transform = [x, y, r / UNIT_RADIUS] as const;
  const sectors = segmentSectorsOf({ view, group }, () => appearance);
  const aliveMask = sectors.reduce(
    (bits, sector, i) => bits | (sector.appearance === 'dead' ? 0 : 1 << i),
    0,
  );
  const stroke = group.writesOk ? colors.lineStrong : colors.failStroke;
  pen.path('outline', 'seal', CLOSED_OUTLINE_PATH, transform, {
    fill: colors.surface,
    stroke,
    width: 1.25,
  });
  pen.path('alive', 'sector', sectorsPath(aliveMask, COMPACT_HEXAGON), transform, healthyStyle);
  if (aliveMask === ALL_SEGMENTS_MASK) return;
  const dead = { stroke: colors.failStroke, width: 1.25 };
  pen.path(
    'dead',
    'sector',
    sectorsPath(ALL_SEGMENTS_MASK - aliveMask, COMPACT_HEXAGON),
    transform,
    dead,
  );
}

const ALL_SEGMENTS_MASK = 63;

const clearCell = (pen: Pen, { x, y, r }: Hexagon): void =>
  pen.path('place', 'band', hexagonPath(r * 1.2), [x, y, 1], { fill: pen.colors.stage });

/** Draws a dotted outline for a group that is being added to the volume. */
function drawPendingGroup(pen: Pen, at: Hexagon): void {
  const stroke = { stroke: pen.colors.redoStroke, width: 1.75, dash: [1, 4] };
  clearCell(pen, at);
  pen.path('coming', 'seal', hexagonPath(at.r * 0.95), [at.x, at.y, 1], stroke);
}

/**
 * Draws the volume's existing groups, and any group being added. `appearances` is indexed by group
 * ID.
 */
export function drawVolumeGroups(
  pen: Pen,
  { large, others, next }: VolumeDiagramLayout,
  view: ClusterView,
  appearances: readonly GroupAppearance[],
): void {
  const appearanceOf = ({ group }: PlacedGroup): GroupAppearance => appearances[group.id] ?? 'idle';
  const sectors = segmentSectorsOf({ view, group: large.group }, () => appearanceOf(large));
  drawGroupHexagon(pen, large.hexagon, sectors, { value: '10', caption: 'GB' });
  for (const each of others)
    pen.withOwner(`group:${each.group.id}`, 1, () =>
      drawSmallGroup(pen, each, view, appearanceOf(each)),
    );
  if (view.control.growing && next) drawPendingGroup(pen, next);
}

/**
 * Returns the bounds of the groups and of the large group's segments, for animating transitions
 * between diagrams.
 */
export const volumeBoxes = (
  { large, others }: VolumeDiagramLayout,
  view: ClusterView,
): Readonly<Record<string, Rect>> => ({
  ...Object.fromEntries(
    others.map(({ group, hexagon }) => [`group:${group.id}`, hexagonRect(hexagon)]),
  ),
  [`group:${large.group.id}`]: hexagonRect(large.hexagon),
  group: hexagonRect(large.hexagon),
  ...Object.fromEntries(
    segmentSectorsOf({ view, group: large.group }, () => 'full').map(({ host, slot }) => [
      host,
      segmentSectorRect(large.hexagon, slot),
    ]),
  ),
});
