import { sum } from 'd3-array';
import { interpolateNumber, interpolateRound } from 'd3-interpolate';
import type { ClusterView, InstanceView } from '../../../sim/aurora/view/view.ts';
import type { Point, Rect } from '../drawing/display-list.ts';
import { bottom, center, rect } from '../drawing/geometry.ts';

type Az = InstanceView['az'];

/** What the picture shows in addition to the view. */
export interface DeploymentOptions {
  /** Returns the memory of an instance class. Instances with less memory are drawn narrower. */
  memoryOf(size: string): number;
  /** Returns the text to show in place of an instance's simulated size. */
  sizeLabelOf?(id: string): string;
  /** The number of instances to leave room for in each zone, so that adding one moves nothing. */
  readonly plannedCounts?: Readonly<Partial<Record<Az, number>>>;
  /** The instance that a failover would promote, which gets an arrow. */
  readonly firstInLine?: string;
  /** True if promoting that instance would be harmless, so its arrow is not a warning. */
  readonly isFirstInLineSafe?: boolean;
  /** An additional line of text for each instance, by ID. */
  readonly extraLabels?: Readonly<Record<string, string>>;
  /** Omits the labels that the user has already read, to make room for other text. */
  readonly isBrief?: boolean;
}

/** The space that the picture may use. Its height follows from its content. */
export interface DeploymentArea {
  readonly x: number;
  readonly y: number;
  readonly w: number;
  /** From 0 for tight vertical spacing to 1 for the most generous. A short window goes below 0. */
  readonly spacing: number;
}

export interface ZoneLayout {
  readonly az: Az;
  readonly box: Rect;
  /** The start of the label's baseline. */
  readonly label: Point;
}

export type DeploymentLayout = ReturnType<typeof layoutDeployment>;

const NARROW_WIDTH_PX = 640;
const MAX_CARD_WIDTH_PX = 248;
/** The narrowest card that has room for the name beside the other labels. */
const MIN_WIDE_CELL_PX = 184;
const MIN_STACKED_CELL_PX = 84;
/** The width of a zone without instances, in columns. */
const EMPTY_ZONE_COLUMNS = 0.75;
export const LABEL_LINE_PX = 16;

/** A card with an extra label is wider, because that label is usually an identifier. */
const minCardWidth = (hasStackedLabels: boolean, hasExtraLabel: boolean): number =>
  (hasStackedLabels ? 80 : 168) * (hasExtraLabel ? 1.3 : 1);

/**
 * Returns the number of columns of each zone. The zone with the most rows gets another column for as
 * long as the columns remain wide enough.
 */
function allocateColumns(counts: readonly number[], maxColumns: number): readonly number[] {
  const columns: number[] = counts.map((count) => (count === 0 ? EMPTY_ZONE_COLUMNS : 1));
  while (sum(columns) + 1 <= maxColumns) {
    const rows = counts.map((count, i) => Math.ceil(count / (columns[i] ?? 1)));
    const tallest = rows.indexOf(Math.max(...rows));
    if ((rows[tallest] ?? 0) <= 1) break;
    columns[tallest] = (columns[tallest] ?? 1) + 1;
  }
  return columns;
}

function layoutApplication(view: ClusterView, { x, y, w, spacing }: DeploymentArea) {
  if (!view.application) return null;
  const isNarrow = w < NARROW_WIDTH_PX;
  const h = isNarrow ? 56 : Math.round(56 + 12 * spacing);
  const dnsHeight = 24 + LABEL_LINE_PX * Math.max(1, view.application.dns.length) + 8;
  if (isNarrow) {
    const dnsWidth = 124;
    const box = rect(x + 4, y, w - dnsWidth - 16, h);
    return { box, dns: rect(x + w - dnsWidth - 4, y + (h - dnsHeight) / 2, dnsWidth, dnsHeight) };
  }
  const [boxWidth, dnsWidth] = [w < 900 ? 256 : 320, w < 900 ? 164 : 176];
  const box = rect(x + (w - boxWidth) / 2, y, boxWidth, h);
  const dnsX = box.x + boxWidth + (w < 900 ? 16 : 48);
  return { box, dns: rect(dnsX, y + (h - dnsHeight) / 2, dnsWidth, dnsHeight) };
}

/** Places a zone's two storage nodes on either side of its center. */
function layoutNodes(view: ClusterView, az: Az, zone: Rect, y: number, isSmall: boolean) {
  const [w, h] = isSmall ? [20, 14] : [32, 18];
  const offset = Math.min(72, zone.w / 2 - w / 2 - (zone.w < 100 ? 3 : 10));
  const segments =
    view.groups[0]?.segments.filter((each) => each.az === az && each.state !== 'retired') ?? [];
  return Object.fromEntries(
    segments
      .slice(0, 2)
      .map(({ host }, k) => [
        host,
        rect(center(zone).x + (2 * k - 1) * offset - w / 2, y - h / 2, w, h),
      ]),
  );
}

export function layoutDeployment(
  view: ClusterView,
  area: DeploymentArea,
  { memoryOf, plannedCounts, firstInLine, extraLabels }: DeploymentOptions,
) {
  const isNarrow = area.w < NARROW_WIDTH_PX;
  const spaced = (min: number, max: number): number => interpolateRound(min, max)(area.spacing);
  const application = layoutApplication(view, area);
  const top = application ? bottom(application.box) + spaced(36, 96) : area.y;
  const members = view.zones.map(({ az }) => view.instances.filter((each) => each.az === az));
  const counts = view.zones.map(({ az }, i) =>
    Math.max(members[i]?.length ?? 0, plannedCounts?.[az] ?? 0),
  );
  const gap = isNarrow ? 4 : 8;
  const usableWidth = area.w - gap * (counts.length - 1);
  const minCell = area.w < 900 ? MIN_STACKED_CELL_PX : MIN_WIDE_CELL_PX;
  const columns = allocateColumns(counts, usableWidth / minCell);
  // The zones are equally wide unless that would make a column too narrow.
  const widest = Math.max(1, ...columns);
  const areEqual = usableWidth / (widest * columns.length) >= minCell;
  const weights = columns.map((count) => (areEqual ? widest : count));
  const cellWidth = usableWidth / sum(weights);
  const hasStackedLabels = cellWidth < MIN_WIDE_CELL_PX;
  const cardHeight = (hasStackedLabels ? 64 : spaced(52, 60)) + (extraLabels ? LABEL_LINE_PX : 0);
  const rowGap = firstInLine === undefined ? 8 : 24;
  const rowCount = Math.max(1, ...counts.map((count, i) => Math.ceil(count / (columns[i] ?? 1))));
  const cardsTop =
    top + (application ? spaced(12, 24) : spaced(28, 42)) + (firstInLine === undefined ? 0 : 12);
  const hexagonRadius = isNarrow ? 20 : spaced(20, 28);
  const cardsBottom = cardsTop + rowCount * (cardHeight + rowGap) - rowGap;
  const storageY = cardsBottom + hexagonRadius + spaced(8, 32);
  const zonesBottom = storageY + hexagonRadius + spaced(12, 18);
  const maxMemory = Math.max(...view.instances.map(({ size }) => (size ? memoryOf(size) : 0)));
  const fullWidth = Math.min(MAX_CARD_WIDTH_PX, cellWidth - (isNarrow ? 6 : 12));
  const minWidth = Math.min(
    fullWidth - 8,
    minCardWidth(hasStackedLabels, extraLabels !== undefined),
  );
  const hasSmallNodes = Math.min(...weights) * cellWidth < 180;
  const instances: Record<string, Rect> = {};
  const nodes: Record<string, Rect> = {};
  const zones = view.zones.map(({ az }, i): ZoneLayout => {
    const x = area.x + sum(weights.slice(0, i)) * cellWidth + i * gap;
    const box = rect(x, top, (weights[i] ?? 1) * cellWidth, zonesBottom - top);
    const columnCount = Math.ceil(columns[i] ?? 1);
    const columnWidth = box.w / columnCount;
    members[i]?.forEach(({ id, size }, k) => {
      const share = size ? Math.sqrt(memoryOf(size) / maxMemory) : 1;
      const w = interpolateNumber(minWidth, fullWidth)(Math.max(0, 2 * share - 1));
      const cardY = cardsTop + Math.floor(k / columnCount) * (cardHeight + rowGap);
      const cardX = x + ((k % columnCount) + 0.5) * columnWidth - w / 2;
      instances[id] = rect(cardX, cardY, w, cardHeight);
    });
    Object.assign(nodes, layoutNodes(view, az, box, storageY, hasSmallNodes));
    // The application's wires cross the top of a zone, so the label then goes to the bottom.
    const labelY = application ? zonesBottom - spaced(8, 14) : top + spaced(18, 24);
    return { az, box, label: { x: x + (isNarrow ? 8 : 16), y: labelY } };
  });
  const middle = zones[1]?.box ?? rect(area.x, top, area.w, 0);
  const r = Math.min(hexagonRadius, middle.w / 2 - 24);
  return {
    isNarrow,
    /** Null if the view has no application. */
    application,
    zones,
    instances,
    /** True if an instance's name is above its other labels instead of beside them. */
    hasStackedLabels,
    /** The storage nodes that hold the first protection group. */
    nodes,
    hexagon: { x: center(middle).x, y: storageY, r: Math.max(8, r) },
    bottom: zonesBottom,
  };
}
