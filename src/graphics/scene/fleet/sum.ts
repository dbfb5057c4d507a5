import { min } from 'd3-array';
import type { StorageFleet } from '../../../analysis/history/fleet/fleet.ts';
import { sectorCenter, sectorPath } from '../drawing/hexagon.ts';
import type { Pen } from '../drawing/pen.ts';
import { hatchPath } from '../drawing/sector-hatch.ts';
import { sized } from '../theme/fonts.ts';
import type { FleetPlan } from './plan.ts';
import { CLOSED, NAMED, UNIT } from './shapes.ts';

/** For each of the six places: how many groups have one, in how many it answers, and in how many it heals. */
function placesIn({ groupCount, statusCodes, reachableMasks, repairingMasks }: StorageFleet) {
  return [0, 1, 2, 3, 4, 5].map((k) => {
    const place = { all: 0, reachable: 0, heal: 0 };
    for (let group = 0; group < groupCount; group++) {
      if (statusCodes[group * 6 + k] !== 0) place.all++;
      place.reachable += ((reachableMasks[group] ?? 0) >> k) & 1;
      place.heal += ((repairingMasks[group] ?? 0) >> k) & 1;
    }
    return place;
  });
}

/** A camera draws the same fleet many times. */
const slotCountCache = new WeakMap<StorageFleet, ReturnType<typeof placesIn>>();

/** All groups as one large hexagon: a sector is full where it answers everywhere, and dead where it does nowhere. */
export function drawSum(pen: Pen, { fleet, grid, options }: FleetPlan): void {
  if (!grid.seats) return;
  const { colors } = pen;
  const { k, x: dx, y: dy } = options.camera;
  const { free } = grid.seats;
  const [x, y, r] = [free.x * k + dx, free.y * k + dy, free.r * k * 0.84];
  const at = [x, y, r / UNIT] as const;
  const places = slotCountCache.get(fleet) ?? placesIn(fleet);
  slotCountCache.set(fleet, places);
  pen.path('outline', 'seal', CLOSED, at, { stroke: colors.lineStrong, width: 1.25 });
  places.forEach(({ all, reachable, heal }, i) => {
    const slot = 'abcdef'.charAt(i);
    const d = sectorPath(slot, NAMED);
    if (reachable > 0)
      pen.path(slot, 'sector', d, at, { fill: colors.text }, 0.35 + (0.65 * reachable) / all);
    else if (all > 0)
      pen.path(
        slot,
        'state',
        hatchPath(slot, NAMED, 6),
        at,
        { stroke: colors.failStroke, width: 1 },
        0.4,
      );
    if (heal > 0)
      pen.path(`${slot} heals`, 'sector', d, at, { fill: colors.page }, 0.3 + (0.7 * heal) / all);
    const dashed = { stroke: colors.failStroke, width: 2.5, dash: [4, 3] };
    if (reachable < all) pen.path(`${slot} harmed`, 'state', d, at, dashed);
    const middle = sectorCenter(slot, NAMED);
    const how = {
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
        how,
      );
  });
  const minHealthy = min(fleet.healthyCounts) ?? 0;
  const isAlike = fleet.healthyCounts.every((held) => held === minHealthy);
  const size = Math.round(r * 0.42);
  const centered = { fill: colors.text, align: 'center' } as const;
  pen.text('least', String(minHealthy), x, y + size * (r > 60 ? 0.1 : 0.36), {
    face: sized('ui', size, 700),
    ...centered,
  });
  const small = {
    ...centered,
    face: sized('ui', Math.max(13, Math.round(r * 0.1)), 600),
    fill: colors.muted,
  };
  if (r > 60)
    pen.text(
      'of',
      isAlike ? 'per PG' : 'or more',
      x,
      y + size * 0.32 + small.face.size * 0.8,
      small,
    );
}
