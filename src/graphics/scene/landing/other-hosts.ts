import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { isDownOrDestroyed, isNodeReachable } from '../../../status/components/nodes.ts';
import type { Rect } from '../drawing/display-list.ts';
import type { Pen } from '../drawing/pen.ts';
import type { LandingLayout, ZoneLabel } from './layout.ts';

/** A storage node that holds no segment of the displayed protection group. */
interface OtherHost {
  readonly id: string;
  /** An unreachable node has a dashed border. A powered-off node is also hatched. */
  readonly isUnreachable: boolean;
  readonly isPoweredOff: boolean;
  readonly box: Rect;
}

const GAP_PX = 6;

/**
 * Places the `k`th node beside its AZ's label, on the side toward the center. AZ B's label is
 * already centered, so its nodes go above it.
 */
function otherHostRect(
  { az, x, y, box }: ZoneLabel,
  k: number,
  count: number,
  narrow: boolean,
): Rect {
  const [w, h] = narrow ? [28, 24] : [40, 28];
  const along = k * (w + GAP_PX);
  const top = y - h / 2;
  if (az === 'A') return { x: box.x + box.w + GAP_PX + along, y: top, w, h };
  if (az === 'C') return { x: box.x - GAP_PX - along - w, y: top, w, h };
  const left = x - (count * (w + GAP_PX) - GAP_PX) / 2;
  return { x: left + along, y: box.y - h - GAP_PX * 2, w, h };
}

/**
 * Lays out the storage nodes that are not in `hosts`, next to their AZ labels. Short viewports omit
 * them.
 */
export const layoutOtherHosts = (
  { hosts: all }: ClusterView,
  hosts: readonly string[],
  { zones, narrow, short }: LandingLayout,
): readonly OtherHost[] =>
  short
    ? []
    : zones.flatMap((zone) => {
        const others = all.filter(({ id, az }) => az === zone.az && !hosts.includes(id));
        return others.map((host, k) => ({
          id: host.id,
          isUnreachable: !isNodeReachable(host),
          isPoweredOff: isDownOrDestroyed(host),
          box: otherHostRect(zone, k, others.length, narrow),
        }));
      });

/**
 * Draws the other storage nodes as small boxes, because they hold only other parts of the volume.
 */
export function drawOtherHosts(
  pen: Pen,
  others: readonly OtherHost[],
  { narrow }: LandingLayout,
): void {
  const { colors } = pen;
  for (const { id, isUnreachable, isPoweredOff, box } of others) {
    pen.withOwner(id, 1, () => {
      const edge = isUnreachable
        ? { stroke: colors.failStroke, width: 1.5, dash: [4, 3] }
        : { stroke: colors.line, width: 1 };
      pen.rect('plate', 'frame', box, 6, { fill: colors.surface, ...edge });
      if (isPoweredOff) pen.hatch('down', box, 6, colors.fail, 0.4);
      const face = narrow ? 'caption' : 'dense';
      const fill = isUnreachable ? colors.failText : colors.muted;
      pen.text('name', id, box.x + box.w / 2, box.y + box.h / 2 + 4.5, {
        face,
        fill,
        align: 'center',
      });
    });
  }
}
