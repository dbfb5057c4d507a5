import type { ClusterView, GroupView } from '../../../sim/aurora/view/view.ts';
import type { Rect } from '../drawing/display-list.ts';
import { center, polygonPath, rect } from '../drawing/geometry.ts';
import { hexagonCorners, hexagonPath } from '../drawing/hexagon.ts';
import type { Pen } from '../drawing/pen.ts';
import { SQRT_3 } from '../fleet/hex-grid.ts';
import { CLOSED_OUTLINE_PATH, COMPACT_HEXAGON, sectorsPath, UNIT_RADIUS } from '../fleet/shapes.ts';
import { drawGroupPages, PAGE_KEY_HEIGHT_PX, type PageUse } from './group-pages.ts';
import { layoutHoneycomb } from './honeycomb.ts';
import type { QuestionViewport } from './question-viewport.ts';
import {
  drawGroupHexagon,
  type Hexagon,
  hexagonRect,
  MIN_COUNT_RADIUS_PX,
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
 * The layout of a volume as a honeycomb. Every group holds 10 GB, so all have the same size. The
 * focused group is in the middle.
 */
export interface VolumeDiagramLayout {
  readonly area: Rect;
  readonly focus: PlacedGroup;
  readonly others: readonly PlacedGroup[];
  /** The position of the next group to be added. */
  readonly next: Hexagon | undefined;
}

/** The radius of a group's hexagon, as a fraction of its cell's radius. */
const CELL_FILL_RATIO = 0.92;
/** The height of the strip above the caption in which the picture fades out. */
const FADE_PX = 24;

export function layoutVolumeDiagram(
  view: ClusterView,
  focus: GroupView,
  { widthPx, top, captionY, narrow, scale }: QuestionViewport,
  hasPages: boolean,
): VolumeDiagramLayout {
  const y = top + (hasPages ? PAGE_KEY_HEIGHT_PX : 0);
  const area = rect(0, y, Math.max(1, widthPx), captionY - y - FADE_PX);
  const others = view.groups.filter((group) => group !== focus);
  const maxR = Math.max(1, (narrow ? 73 : hasPages ? 200 : 134) * scale);
  const [middle, ...positions] = layoutHoneycomb(area, maxR, others.length + 2).map((cell) => ({
    ...cell,
    r: cell.r * CELL_FILL_RATIO,
  }));
  if (!middle) throw new Error('the honeycomb has no cell');
  return {
    area,
    focus: { group: focus, hexagon: middle },
    others: positions.flatMap((hexagon, i) => {
      const group = others[i];
      return group ? [{ group, hexagon }] : [];
    }),
    next: positions[others.length],
  };
}

/** Draws the space for more groups as empty cells, using a single repeating pattern. */
export function drawVolumeCapacity(pen: Pen, { area, focus }: VolumeDiagramLayout): void {
  const r = focus.hexagon.r / CELL_FILL_RATIO;
  const [tileW, tileH] = [SQRT_3 * r, 3 * r];
  // A tile contains one whole hexagon and parts of four others.
  const centers = [0, 1].flatMap((x) => [-0.5, 2.5].map((y) => [x * tileW, y * r] as const));
  const d = [[tileW / 2, r] as const, ...centers]
    .map(([x, y]) => polygonPath(hexagonCorners(r * CELL_FILL_RATIO, { x, y }), 3))
    .join('');
  const at = { x: center(area).x - tileW / 2, y: center(area).y - r };
  const tile = { at, tileW, tileH, parts: [{ d, fill: pen.colors.band }] };
  pen.pattern('room', 'band', { ...area, h: area.h + FADE_PX }, tile);
}

/** Smaller hexagons are drawn without sectors. */
const MIN_SECTORS_RADIUS_PX = 11;

/**
 * `full` if all of a group's pages are allocated, `change` if it is the newly added group, and
 * `rest` otherwise.
 */
export type GroupAppearance = Extract<SegmentAppearance, 'full' | 'redo' | 'idle'>;

/**
 * Draws a group that is too small for a label. If it is too small for sectors, it is a solid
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

/** Draws a dotted outline for a group that is being added to the volume. */
function drawPendingGroup(pen: Pen, at: Hexagon): void {
  const stroke = { stroke: pen.colors.redoStroke, width: 1.75, dash: [1, 4] };
  pen.path('coming', 'seal', hexagonPath(at.r * 0.95), [at.x, at.y, 1], stroke);
}

/**
 * Draws the volume's existing groups, and any group being added. `appearances` and `pages` are
 * indexed by group ID.
 */
export function drawVolumeGroups(
  pen: Pen,
  { focus, others, next }: VolumeDiagramLayout,
  view: ClusterView,
  appearances: readonly GroupAppearance[],
  pages: readonly (readonly PageUse[])[] | null,
): void {
  const draw = (placed: PlacedGroup, idPrefix: string): void => {
    const { group, hexagon } = placed;
    const appearance = appearances[group.id] ?? 'idle';
    if (placed !== focus && hexagon.r < MIN_COUNT_RADIUS_PX) {
      drawSmallGroup(pen, placed, view, appearance);
      return;
    }
    const sectors = segmentSectorsOf({ view, group }, () => appearance).map((sector) => ({
      ...sector,
      id: idPrefix + sector.host,
    }));
    const ownPages = pages?.[group.id];
    drawGroupHexagon(pen, hexagon, sectors, ownPages ? null : { value: '10', caption: 'GB' });
    if (ownPages) drawGroupPages(pen, hexagon, group.id, ownPages);
  };
  draw(focus, '');
  for (const each of others) {
    const owner = `group:${each.group.id}`;
    pen.withOwner(owner, 1, () => draw(each, `${owner}.`));
  }
  if (view.control.growing && next) drawPendingGroup(pen, next);
}

/**
 * Returns the bounds of the groups and of the focused group's segments, for animating transitions
 * between diagrams.
 */
export const volumeBoxes = (
  { focus, others }: VolumeDiagramLayout,
  view: ClusterView,
): Readonly<Record<string, Rect>> => ({
  ...Object.fromEntries(
    others.map(({ group, hexagon }) => [`group:${group.id}`, hexagonRect(hexagon)]),
  ),
  [`group:${focus.group.id}`]: hexagonRect(focus.hexagon),
  group: hexagonRect(focus.hexagon),
  ...Object.fromEntries(
    segmentSectorsOf({ view, group: focus.group }, () => 'full').map(({ host, slot }) => [
      host,
      segmentSectorRect(focus.hexagon, slot),
    ]),
  ),
});
