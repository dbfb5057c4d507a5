import type { GroupView } from '../../../sim/aurora/view/view.ts';
import { findHostView, isDownOrDestroyed } from '../../../status/components/nodes.ts';
import { formatCount, formatNumber } from '../../../text/format.ts';
import type { MeasureText, Rect } from '../drawing/display-list.ts';
import { rect, unionOf } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { HitTarget } from '../drawing/picture.ts';
import type { DiagramRenderer } from './diagram.ts';
import {
  drawGroupHexagon,
  drawGroupSize,
  drawHexagonPath,
  hexagonRect,
  MIN_DETAILED_RADIUS_PX,
  type SegmentAppearance,
  type SegmentSector,
  sectorStyles,
  segmentSectorRect,
} from './group-hexagon.ts';
import { CELL_FILL_RATIO, drawHoneycombPattern, layoutHoneycomb, SQRT_3 } from './honeycomb.ts';
import { createLayeredRenderer } from './layered-renderer.ts';
import { type KillableCluster, powerHitTargets } from './power-hit-targets.ts';
import type { QuestionViewport } from './question-viewport.ts';

/** A group is `full` if all its pages are allocated, and `written` if it took the latest writes. */
export type GroupAppearance = Extract<SegmentAppearance, 'full' | 'written' | 'idle'>;

export interface VolumeData extends KillableCluster {
  /** The protection group in the middle. The others surround it. */
  readonly focus: GroupView;
  readonly appearances: readonly GroupAppearance[];
  /** The number of groups that the volume can grow to. */
  readonly maxGroups: number;
}

/** Smaller hexagons are drawn without sectors. */
const MIN_SECTORS_RADIUS_PX = 11;

/** Every group holds 10 GB, so all have the same size. */
function layoutVolume({ view, focus }: VolumeData, viewport: QuestionViewport) {
  const { widthPx, top, bottomY } = viewport;
  const area = rect(0, top, Math.max(1, widthPx), bottomY - top);
  const order = [focus, ...view.groups.filter((group) => group !== focus)];
  // The first three groups fit side by side, with space for a label above them.
  const maxR = Math.max(1, Math.min(area.w / (3.05 * SQRT_3), area.h / 2.7));
  const cells = layoutHoneycomb(area, maxR, order.length + 1);
  const [middle] = cells;
  if (!middle) throw new Error('the honeycomb has no cell');
  const hexagonAt = (i: number) => ({ ...(cells[i] ?? middle), r: middle.r * CELL_FILL_RATIO });
  const groups = order.map((group, i) => ({ group, id: `group:${group.id}`, ...hexagonAt(i) }));
  const [focused, next] = [hexagonAt(0), hexagonAt(order.length)];
  return { area, groups, middle, focused, next };
}

type VolumeLayout = ReturnType<typeof layoutVolume>;

function drawGroup(pen: Pen, hexagon: VolumeLayout['groups'][number], data: VolumeData): void {
  const { group, r } = hexagon;
  const [isFocus, appearance] = [group === data.focus, data.appearances[group.id] ?? 'idle'];
  if (r < MIN_SECTORS_RADIUS_PX && !isFocus) {
    const fill = group.writesOk ? sectorStyles(pen.colors)[appearance].fill : pen.colors.fail;
    drawHexagonPath(pen, 'outline', hexagon, null, { fill, stroke: pen.colors.lineStrong });
    return;
  }
  const sectors = group.segments.slice(0, 6).map(({ slot, host }): SegmentSector => {
    const node = findHostView(data.view, host);
    const isDead = node && isDownOrDestroyed(node);
    return {
      slot,
      name: host,
      appearance: isDead ? 'dead' : appearance,
      ...(isFocus && { owner: host }),
    };
  });
  drawGroupHexagon(pen, hexagon, sectors, group.writesOk);
  if (r >= MIN_DETAILED_RADIUS_PX) drawGroupSize(pen, hexagon);
}

function drawVolume(pen: Pen, { groups, next }: VolumeLayout, data: VolumeData): void {
  for (const each of groups) pen.withOwner(each.id, 1, () => drawGroup(pen, each, data));
  const pending = { stroke: pen.colors.muted, width: 1.75, dash: [1, 4] };
  if (data.view.control.growing) drawHexagonPath(pen, 'coming', next, null, pending);
}

/** Returns the bounds of the groups, and of the focused group's segments. */
const volumeBoxes = ({ groups, focused }: VolumeLayout, { focus }: VolumeData) =>
  Object.fromEntries<Rect>([
    ['groups', unionOf(groups.map(hexagonRect))],
    ...groups.map((each) => [each.id, hexagonRect(each)] as const),
    ...focus.segments
      .slice(0, 6)
      .map(({ host, slot }) => [host, segmentSectorRect(focused, slot)] as const),
  ]);

/** The nodes come last, so that they lie on top of their group, if they are large enough to click. */
const volumeHitTargets = (layout: VolumeLayout, data: VolumeData): readonly HitTarget[] => [
  ...layout.groups.map(({ id, group, ...hexagon }) => ({
    id,
    name: `Zoom in on protection group ${group.id}`,
    entity: { kind: 'group', id: String(group.id) } as const,
    isDeferred: true,
    ...hexagonRect(hexagon),
  })),
  ...(layout.focused.r < MIN_DETAILED_RADIUS_PX
    ? []
    : powerHitTargets(data, volumeBoxes(layout, data))),
];

const describeVolume = ({ view: { groups }, maxGroups }: VolumeData): string =>
  `A volume of ${formatCount(groups.length, 'protection group')}, with room for ${formatNumber(maxGroups - groups.length)} more.`;

export const createHoneycombRenderer = (measure: MeasureText): DiagramRenderer<VolumeData> =>
  createLayeredRenderer(measure, {
    layout: layoutVolume,
    drawGround: (pen, { area, middle }) => drawHoneycombPattern(pen, area, middle, pen.colors.band),
    drawActors: drawVolume,
    boxes: volumeBoxes,
    hitTargets: volumeHitTargets,
    describe: describeVolume,
  });
