import { min } from 'd3-array';
import type { StorageFleet } from '../../../analysis/history/fleet/fleet.ts';
import { sectorCenter, sectorPath } from '../drawing/hexagon.ts';
import type { Pen } from '../drawing/pen.ts';
import { sectorHatchPath } from '../drawing/sector-hatch.ts';
import { createCanvasFont } from '../theme/fonts.ts';
import type { FleetLayout } from './layout.ts';
import { CLOSED_OUTLINE_PATH, DETAILED_HEXAGON, UNIT_RADIUS } from './shapes.ts';

/**
 * For each of the six slots, counts the groups that have a segment there, and how many of those
 * segments are reachable or being repaired.
 */
function countBySlot({ groupCount, statusCodes, reachableMasks, repairingMasks }: StorageFleet) {
  return [0, 1, 2, 3, 4, 5].map((k) => {
    const counts = { total: 0, reachable: 0, repairing: 0 };
    for (let group = 0; group < groupCount; group++) {
      if (statusCodes[group * 6 + k] !== 0) counts.total++;
      counts.reachable += ((reachableMasks[group] ?? 0) >> k) & 1;
      counts.repairing += ((repairingMasks[group] ?? 0) >> k) & 1;
    }
    return counts;
  });
}

/** Cached because panning and zooming redraw the same fleet many times. */
const slotCountCache = new WeakMap<StorageFleet, ReturnType<typeof countBySlot>>();

/**
 * Draws one large hexagon that summarizes all groups. A sector is solid if its slot is reachable in
 * every group, paler if only in some, and hatched if in none.
 */
export function drawFleetSummary(pen: Pen, { fleet, grid, options }: FleetLayout): void {
  if (!grid.placement) return;
  const { colors } = pen;
  const { k, x: dx, y: dy } = options.camera;
  const { centerHole } = grid.placement;
  const [x, y, r] = [centerHole.x * k + dx, centerHole.y * k + dy, centerHole.r * k * 0.84];
  const at = [x, y, r / UNIT_RADIUS] as const;
  const slotCounts = slotCountCache.get(fleet) ?? countBySlot(fleet);
  slotCountCache.set(fleet, slotCounts);
  pen.path('outline', 'seal', CLOSED_OUTLINE_PATH, at, { stroke: colors.lineStrong, width: 1.25 });
  slotCounts.forEach(({ total, reachable, repairing }, i) => {
    const slot = 'abcdef'.charAt(i);
    const d = sectorPath(slot, DETAILED_HEXAGON);
    if (reachable > 0)
      pen.path(slot, 'sector', d, at, { fill: colors.text }, 0.35 + (0.65 * reachable) / total);
    else if (total > 0)
      pen.path(
        slot,
        'state',
        sectorHatchPath(slot, DETAILED_HEXAGON, 6),
        at,
        { stroke: colors.failStroke, width: 1 },
        0.4,
      );
    if (repairing > 0)
      pen.path(
        `${slot} heals`,
        'sector',
        d,
        at,
        { fill: colors.page },
        0.3 + (0.7 * repairing) / total,
      );
    const dashed = { stroke: colors.failStroke, width: 2.5, dash: [4, 3] };
    if (reachable < total) pen.path(`${slot} harmed`, 'state', d, at, dashed);
    const middle = sectorCenter(slot, DETAILED_HEXAGON);
    const style = {
      face: 'name',
      fill: reachable > 0 ? colors.stage : colors.failText,
      align: 'center',
    } as const;
    if (r > 60)
      pen.text(
        `${slot} zone`,
        'AABBCC'.charAt(i),
        x + middle.x * at[2],
        y + middle.y * at[2] + 4.5,
        style,
      );
  });
  const minHealthy = min(fleet.healthyCounts) ?? 0;
  const isUniform = fleet.healthyCounts.every((count) => count === minHealthy);
  const size = Math.round(r * 0.42);
  const centered = { fill: colors.text, align: 'center' } as const;
  pen.text('least', String(minHealthy), x, y + size * (r > 60 ? 0.1 : 0.36), {
    face: createCanvasFont('ui', size, 700),
    ...centered,
  });
  const small = {
    ...centered,
    face: createCanvasFont('ui', Math.max(13, Math.round(r * 0.1)), 600),
    fill: colors.muted,
  };
  if (r > 60)
    pen.text(
      'of',
      isUniform ? 'per PG' : 'or more',
      x,
      y + size * 0.32 + small.face.size * 0.8,
      small,
    );
}
