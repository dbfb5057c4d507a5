import type { Az } from '../../../sim/aurora/volume/topology.ts';
import type { Rect } from '../drawing/display-list.ts';
import { bottom, rect, right } from '../drawing/geometry.ts';
import { type LayoutMetrics, TOUCH_TARGET_PX } from './layout-metrics.ts';
import type { InstanceLayout, InstanceStackLayout, LayoutTopology } from './layout-types.ts';

/** The minimum width of an instance that shows only its name. */
const NAME_ONLY_WIDTH_PX = 56;
const POWER_BUTTON_MIN_WIDTH_PX = 84;
/** The width of an instance that shares the writer's AZ. */
const WRITER_NEIGHBOR_WIDTH_PX = 68;
/** The height of the status line below an instance. */
const STATUS_LINE_PX = 24;

interface ZoneInstancesLayout {
  readonly instances: readonly InstanceLayout[];
  readonly stack: InstanceStackLayout | null;
}

type ZoneInstances = readonly { readonly id: string }[];

const idsFrom = (zoneInstances: ZoneInstances, count: number): readonly string[] =>
  zoneInstances.slice(count).map(({ id }) => id);

const instanceGapPx = ({ narrow }: LayoutMetrics): number => (narrow ? 4 : 8);

/** Lays out an instance's power button and status line for the given box. */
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
  rect(
    Math.round(x),
    Math.round(metrics.rowY - metrics.instanceHeight / 2),
    w,
    metrics.instanceHeight,
  );

/**
 * Centers the writer in its AZ, and places the AZ's other instances beside it, toward the outside
 * of the cluster.
 */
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
  // On a phone, the writer and its neighbor fit only if the writer moves off center, so reserve
  // space on one side of the writer instead of both.
  const reservedPx = isAlone ? 0 : (metrics.narrow ? 1 : 2) * (neighborWidth + gap);
  const w = Math.min(metrics.writerWidth, availablePx - reservedPx);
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

/**
 * Centers an AZ's instances in a row, narrowing them as needed. If they do not all fit, the last
 * position holds a stack of the rest.
 */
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
  const w = Math.min(metrics.replicaWidth, Math.floor(availablePx / Math.max(1, count)) - gap);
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

/**
 * Lays out an AZ's instances in one row. The writer and then the selected instance come first, so
 * they are the last to be hidden in a stack.
 */
export function layoutInstances(
  az: Az,
  band: Rect,
  { instances, writerId, zones }: LayoutTopology,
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
