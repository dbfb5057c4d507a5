import type { Rect } from '../../drawing/display-list.ts';
import { bottom, clamp, rect, right } from '../../drawing/geometry.ts';
import type { ClusterShape, Frame } from './types.ts';

const NARROW_PX = 680;
/** In a taller picture, brackets above the logs always have space, so that adding them moves nothing. */
const ROOMY_HEIGHT_PX = 500;

export function layoutFrame(shape: ClusterShape, area: Rect): Frame {
  const { zones, openedId, hasClient, hasSpans } = shape;
  const isNarrow = area.w < NARROW_PX;
  const headPx =
    (isNarrow ? 26 : 22) + (hasSpans || (!isNarrow && area.h >= ROOMY_HEIGHT_PX) ? 14 : 0);
  const clientPx = isNarrow || !hasClient ? 0 : clamp(Math.round(area.w * 0.09), 84, 124);
  const bands = rect(area.x + clientPx, area.y + headPx, area.w - clientPx, area.h - headPx - 28);
  const instanceX = bands.x + (isNarrow ? 11 : 14);
  const opens = (kind: 'instances' | 'nodes'): boolean =>
    !isNarrow && zones.some((zone) => zone[kind].includes(openedId ?? ''));
  const [share, maxPx] = opens('instances')
    ? [0.42, 520]
    : opens('nodes')
      ? [0.21, 290]
      : [0.27, 350];
  const hasInstances = zones.some(({ instances }) => instances.length > 0);
  const wideW = clamp(bands.w * share, 170, maxPx);
  const usualW = isNarrow ? clamp(bands.w * 0.31, 92, 190) : wideW;
  const instanceW = Math.round(hasInstances ? usualW : isNarrow ? 36 : 60);
  const wirePx = clamp(bands.w * (openedId && !isNarrow ? 0.1 : 0.18), 48, 240);
  const nodeX = instanceX + instanceW + Math.round(hasInstances ? wirePx : 4);
  // The right margin is the lane for traffic between storage nodes.
  const nodeW = right(bands) - nodeX - (isNarrow ? 10 : 22);
  return { isNarrow, area, bands, instanceX, instanceW, nodeX, nodeW };
}

/** Places the services below the bands: S3 under the pages, and the others under the instances. */
export function layoutServices(
  { services }: ClusterShape,
  frame: Frame,
): ReadonlyMap<string, Rect> {
  const { bands, nodeX, isNarrow } = frame;
  const y = bottom(bands) + 4;
  const others = services.filter((id) => id !== 'S3');
  const w = (nodeX - bands.x - 8) / others.length;
  const storeW = isNarrow ? 48 : 112;
  return new Map(
    services.map((id) => [
      id,
      id === 'S3'
        ? rect(right(bands) - storeW, y, storeW, 24)
        : rect(bands.x + others.indexOf(id) * w, y, Math.min(w - 4, 330), 24),
    ]),
  );
}
