import type { Point, Rect } from '../../drawing/display-list.ts';
import { bottom, center, clamp, rect, right } from '../../drawing/geometry.ts';
import type { ClusterShape, Frame, ZonePlace } from './types.ts';

export const NARROW_PX = 740;
/** In a taller picture, brackets above the logs always have space, so that adding them moves nothing. */
const ROOMY_HEIGHT_PX = 500;
/** A lower picture needs the height for its rows more than for the followed write's label. */
const VALUE_LABELS_HEIGHT_PX = 300;
const TIGHT_HEIGHT_PX = { narrow: 400, wide: 350 };

/** Returns the widths of the instances and of the wires. An opened machine takes from both. */
function columnWidths({ zones, openedId, hasValues }: ClusterShape, w: number, isNarrow: boolean) {
  if (zones.every(({ instances }) => instances.length === 0)) return [isNarrow ? 36 : 60, 4];
  if (isNarrow) return [clamp(w * 0.32, 92, 210), clamp(w * (hasValues ? 0.12 : 0.16), 44, 110)];
  // Records that show their values need wider wires, so the instances grow later.
  if (openedId === null && hasValues)
    return [
      clamp(w * 0.295, 196, clamp(w * 0.26, LONG_LABEL_PX, 380)),
      clamp(w * 0.36 - 212, 72, 240),
    ];
  if (openedId === null) return [clamp(w * 0.28, 196, 380), clamp(w * 0.28 - 126, 72, 240)];
  const isInstance = zones.some(({ instances }) => instances.includes(openedId));
  return [isInstance ? clamp(w * 0.42, 280, 520) : clamp(w * 0.21, 170, 290), w * 0.1];
}

function densityOf(shape: ClusterShape, area: Rect, isNarrow: boolean) {
  const roomyPx = shape.hasValues ? VALUE_LABELS_HEIGHT_PX : isNarrow ? Infinity : ROOMY_HEIGHT_PX;
  const isTight = shape.openedId !== null && area.h < TIGHT_HEIGHT_PX[isNarrow ? 'narrow' : 'wide'];
  const hasHeadings =
    !isTight || shape.zones.flatMap(({ nodes, instances }) => [...nodes, ...instances]).length > 1;
  const hasUpperLine = shape.hasSpans || (area.h >= roomyPx && !isTight);
  return { isTight, hasHeadings, hasUpperLine };
}

/** True if there is more than a writer and one replica. */
export const hasManyInstances = ({ zones }: ClusterShape): boolean =>
  zones.flatMap(({ instances }) => instances).length > 2;

/** The height to which the other rows shrink while a machine is open. */
export const thinRowPx = ({ bands, isTight }: Frame): number =>
  isTight ? 14 : clamp(Math.round(bands.h / 22), 16, 28);

/** Several replicas need the width more than the lane does. */
function lanePx(shape: ClusterShape, isNarrow: boolean): number {
  const [many, few] = isNarrow ? [8, 12] : [20, 40];
  return hasManyInstances(shape) ? many : few;
}

export function layoutFrame(shape: ClusterShape, area: Rect): Frame {
  const isNarrow = area.w < NARROW_PX;
  const { isTight, hasHeadings, hasUpperLine } = densityOf(shape, area, isNarrow);
  const [headPx, footPx] = hasHeadings ? [hasUpperLine ? 36 : 24, 25] : [0, 22];
  const clientPx = isNarrow || !shape.hasClient ? 0 : clamp(Math.round(area.w * 0.09), 84, 124);
  const linePx = isNarrow && shape.hasLine && !isTight ? 22 : 0;
  const bands = rect(
    area.x + clientPx,
    area.y + linePx + headPx,
    area.w - clientPx,
    area.h - linePx - headPx - footPx,
  );
  const instanceX = bands.x + (isNarrow ? 9 : 14);
  const [instanceW = 0, wireW = 0] = columnWidths(shape, bands.w, isNarrow).map(Math.round);
  const nodeX = instanceX + instanceW + wireW;
  // The right margin is the lane for traffic between storage nodes.
  const nodeW = right(bands) - nodeX - (isNarrow ? 9 : 22);
  return {
    isNarrow,
    hasUpperLine,
    isTight,
    hasHeadings,
    area,
    bands,
    ...(linePx > 0 && { lineBox: { ...area, y: area.y + 3, h: linePx - 4 } }),
    instanceX,
    instanceW,
    lanePx: lanePx(shape, isNarrow),
    nodeX,
    nodeW,
  };
}

/** Places the services below the bands: S3 under the pages, and the others under the instances. */
export function layoutServices(
  { hasRestoredVolume }: ClusterShape,
  frame: Frame,
): ReadonlyMap<string, Rect> {
  const { bands, nodeX, isNarrow } = frame;
  const y = bottom(bands) + 2;
  const spacePx = frame.hasHeadings ? nodeX - bands.x : bands.w / 2;
  const w = Math.min(
    330,
    hasRestoredVolume ? (spacePx + (isNarrow ? 0 : 40)) / 2 - 8 : spacePx - 8,
  );
  const storeW = isNarrow ? 48 : 112;
  return new Map([
    ['control', rect(bands.x, y, w, 24)],
    ['restored', rect(bands.x + w + 8, y, w, 24)],
    ['S3', rect(right(bands) - storeW, y, storeW, 24)],
  ]);
}

/** A wider label spells out "Availability Zone". */
export const LONG_LABEL_PX = 250;

/** The power icon has a fixed place, so that its button does not move when the zone fails. */
export const zonePowerPoint = ({ label }: ZonePlace): Point => ({
  x: label.x + (label.w >= LONG_LABEL_PX ? 146 : label.w < 56 ? 25 : 48),
  y: center(label).y,
});

/** Returns the center of the last icon in a zone's label. */
export const lastIconX = (place: ZonePlace): number => (place.menu ?? zonePowerPoint(place)).x;
