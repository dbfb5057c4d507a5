import type { Az } from '../../../sim/aurora/volume/topology.ts';
import type { Rect } from '../drawing/display.ts';
import { bottom, rect, right } from '../drawing/geometry.ts';
import { FINGER_PX, type LayoutMetrics } from './layout-metrics.ts';
import type { InstancePlace, StackPlace, Topology } from './layout-types.ts';

/** A capsule with its name alone, and the narrowest that has its sign of power, too. */
const BARE_PX = 56;
const SIGNED_PX = 84;
/** Beside the lead. */
const BESIDE_PX = 68;
/** Below an instance stands one line of words. */
const STATUS_LINE_PX = 24;

interface Placed {
  readonly places: readonly InstancePlace[];
  readonly stack: StackPlace | null;
}

type ZoneInstances = readonly { readonly id: string }[];

const idsFrom = (zoneInstances: ZoneInstances, count: number): readonly string[] =>
  zoneInstances.slice(count).map(({ id }) => id);

const gapIn = ({ narrow }: LayoutMetrics): number => (narrow ? 4 : 8);

/** An instance in a box of the row. */
function placeOf(id: string, az: Az, box: Rect, leads: boolean, m: LayoutMetrics): InstancePlace {
  const gap = gapIn(m);
  const isSigned = box.w >= SIGNED_PX;
  return {
    id,
    az,
    leads,
    rect: box,
    power: isSigned ? rect(right(box) - FINGER_PX, box.y, FINGER_PX, box.h) : null,
    statusBox: rect(box.x - gap / 2, bottom(box), box.w + gap, STATUS_LINE_PX),
  };
}

const slot = (x: number, w: number, m: LayoutMetrics): Rect =>
  rect(Math.round(x), Math.round(m.rowY - m.capsule / 2), w, m.capsule);

/** The lead in the middle of its zone, and whatever else is there at its outer side. */
function aroundLead(
  az: Az,
  band: Rect,
  zoneInstances: ZoneInstances,
  isLast: boolean,
  m: LayoutMetrics,
): Placed {
  const [lead, second] = zoneInstances;
  if (!lead) return { places: [], stack: null };
  const gap = gapIn(m);
  const availablePx = band.w - 2 * m.pad;
  const side = m.narrow ? FINGER_PX : BESIDE_PX;
  const isAlone = second === undefined;
  // A phone's column has room for both only if the lead gives way.
  const aside = isAlone ? 0 : (m.narrow ? 1 : 2) * (side + gap);
  const w = Math.min(m.lead, availablePx - aside);
  const outer = isLast ? 1 : -1;
  const shift = m.narrow && !isAlone ? (-outer * (side + gap)) / 2 : 0;
  const box = slot(band.x + band.w / 2 + shift - w / 2, w, m);
  const beside = slot(isLast ? right(box) + gap : box.x - gap - side, side, m);
  const places = [placeOf(lead.id, az, box, true, m)];
  if (isAlone) return { places, stack: null };
  if (zoneInstances.length > 2)
    return { places, stack: { az, rect: beside, hidden: idsFrom(zoneInstances, 1) } };
  return { places: [...places, placeOf(second.id, az, beside, false, m)], stack: null };
}

/** Side by side around the middle of their zone, smaller the more they are; the last may be a pile. */
function inRow(az: Az, band: Rect, zoneInstances: ZoneInstances, m: LayoutMetrics): Placed {
  const gap = gapIn(m);
  const availablePx = band.w - 2 * m.pad + gap;
  const fits = Math.max(1, Math.floor(availablePx / ((m.narrow ? BARE_PX : SIGNED_PX) + gap)));
  const count = Math.min(zoneInstances.length, fits);
  const w = Math.min(m.other, Math.floor(availablePx / Math.max(1, count)) - gap);
  const start = band.x + (band.w - count * (w + gap) + gap) / 2;
  const at = (k: number): Rect => slot(start + k * (w + gap), w, m);
  const shown = zoneInstances.length > count ? count - 1 : count;
  return {
    places: zoneInstances.slice(0, shown).map(({ id }, k) => placeOf(id, az, at(k), false, m)),
    stack:
      shown < zoneInstances.length
        ? { az, rect: at(shown), hidden: idsFrom(zoneInstances, shown) }
        : null,
  };
}

/** A zone's instances in one row. What is selected is never in the pile. */
export function placeInstances(
  az: Az,
  band: Rect,
  { instances, lead, zones }: Topology,
  m: LayoutMetrics,
  selected: string | null,
): Placed {
  const rank = (id: string): number => (id === lead ? 0 : id === selected ? 1 : 2);
  const zoneInstances = instances
    .filter((each) => each.az === az)
    .sort((a, b) => rank(a.id) - rank(b.id));
  return zoneInstances[0]?.id === lead
    ? aroundLead(az, band, zoneInstances, az === zones.at(-1), m)
    : inRow(az, band, zoneInstances, m);
}
