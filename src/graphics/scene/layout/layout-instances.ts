import type { Az } from '../../../sim/aurora/volume/topology.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, rect, right } from '../drawing/geometry.ts';
import { type LayoutMetrics, TOUCH_TARGET_PX } from './layout-metrics.ts';
import type { ClusterTopology, InstanceLayout, InstanceStackLayout } from './layout-types.ts';

/** A capsule with its name alone, and the narrowest that has its sign of power, too. */
const NAME_ONLY_WIDTH_PX = 56;
const POWER_BUTTON_MIN_WIDTH_PX = 84;
/** Beside the lead. */
const WRITER_NEIGHBOR_WIDTH_PX = 68;
/** Below an instance stands one line of words. */
const STATUS_LINE_PX = 24;

interface ZoneInstancesLayout {
  readonly instances: readonly InstanceLayout[];
  readonly stack: InstanceStackLayout | null;
}

type ZoneInstances = readonly { readonly id: string }[];

const idsFrom = (zoneInstances: ZoneInstances, count: number): readonly string[] =>
  zoneInstances.slice(count).map(({ id }) => id);

const instanceGapPx = ({ narrow }: LayoutMetrics): number => (narrow ? 4 : 8);

/** An instance in a box of the row. */
function layoutInstance(
  id: string,
  az: Az,
  box: Rect,
  isWriter: boolean,
  metrics: LayoutMetrics,
): InstanceLayout {
  const gap = instanceGapPx(metrics);
  const hasPowerButton = box.w >= POWER_BUTTON_MIN_WIDTH_PX;
  return {
    id,
    az,
    isWriter,
    rect: box,
    powerButton: hasPowerButton
      ? rect(right(box) - TOUCH_TARGET_PX, box.y, TOUCH_TARGET_PX, box.h)
      : null,
    statusBox: rect(box.x - gap / 2, bottom(box), box.w + gap, STATUS_LINE_PX),
  };
}

const rowRect = (x: number, w: number, metrics: LayoutMetrics): Rect =>
  rect(Math.round(x), Math.round(metrics.rowY - metrics.capsule / 2), w, metrics.capsule);

/** The lead in the middle of its zone, and whatever else is there at its outer side. */
function layoutAroundWriter(
  az: Az,
  band: Rect,
  zoneInstances: ZoneInstances,
  isLast: boolean,
  metrics: LayoutMetrics,
): ZoneInstancesLayout {
  const [writer, second] = zoneInstances;
  if (!writer) return { instances: [], stack: null };
  const gap = instanceGapPx(metrics);
  const availablePx = band.w - 2 * metrics.pad;
  const neighborWidth = metrics.narrow ? TOUCH_TARGET_PX : WRITER_NEIGHBOR_WIDTH_PX;
  const isAlone = second === undefined;
  // A phone's column has room for both only if the lead gives way.
  const reservedPx = isAlone ? 0 : (metrics.narrow ? 1 : 2) * (neighborWidth + gap);
  const w = Math.min(metrics.lead, availablePx - reservedPx);
  const outer = isLast ? 1 : -1;
  const shift = metrics.narrow && !isAlone ? (-outer * (neighborWidth + gap)) / 2 : 0;
  const box = rowRect(band.x + band.w / 2 + shift - w / 2, w, metrics);
  const neighborBox = rowRect(
    isLast ? right(box) + gap : box.x - gap - neighborWidth,
    neighborWidth,
    metrics,
  );
  const instances = [layoutInstance(writer.id, az, box, true, metrics)];
  if (isAlone) return { instances, stack: null };
  if (zoneInstances.length > 2)
    return { instances, stack: { az, rect: neighborBox, hidden: idsFrom(zoneInstances, 1) } };
  return {
    instances: [...instances, layoutInstance(second.id, az, neighborBox, false, metrics)],
    stack: null,
  };
}

/** Side by side around the middle of their zone, smaller the more they are; the last may be a pile. */
function layoutInRow(
  az: Az,
  band: Rect,
  zoneInstances: ZoneInstances,
  metrics: LayoutMetrics,
): ZoneInstancesLayout {
  const gap = instanceGapPx(metrics);
  const availablePx = band.w - 2 * metrics.pad + gap;
  const capacity = Math.max(
    1,
    Math.floor(
      availablePx / ((metrics.narrow ? NAME_ONLY_WIDTH_PX : POWER_BUTTON_MIN_WIDTH_PX) + gap),
    ),
  );
  const count = Math.min(zoneInstances.length, capacity);
  const w = Math.min(metrics.other, Math.floor(availablePx / Math.max(1, count)) - gap);
  const start = band.x + (band.w - count * (w + gap) + gap) / 2;
  const rectAt = (k: number): Rect => rowRect(start + k * (w + gap), w, metrics);
  const visibleCount = zoneInstances.length > count ? count - 1 : count;
  return {
    instances: zoneInstances
      .slice(0, visibleCount)
      .map(({ id }, k) => layoutInstance(id, az, rectAt(k), false, metrics)),
    stack:
      visibleCount < zoneInstances.length
        ? { az, rect: rectAt(visibleCount), hidden: idsFrom(zoneInstances, visibleCount) }
        : null,
  };
}

/** A zone's instances in one row. What is selected is never in the pile. */
export function layoutInstances(
  az: Az,
  band: Rect,
  { instances, writerId, zones }: ClusterTopology,
  metrics: LayoutMetrics,
  selected: string | null,
): ZoneInstancesLayout {
  const rank = (id: string): number => (id === writerId ? 0 : id === selected ? 1 : 2);
  const zoneInstances = instances
    .filter((each) => each.az === az)
    .sort((a, b) => rank(a.id) - rank(b.id));
  return zoneInstances[0]?.id === writerId
    ? layoutAroundWriter(az, band, zoneInstances, az === zones.at(-1), metrics)
    : layoutInRow(az, band, zoneInstances, metrics);
}
