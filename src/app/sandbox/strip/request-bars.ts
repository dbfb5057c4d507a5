/** Draws each widened request across its span. Left empty, that span would look like an outage. */
import { sort } from 'd3-array';
import type { FirstRequest } from '../../../analysis/metrics/first-requests.ts';
import { type Box, overlap, type StripSpace, textBoxOf, xOf } from './layout.ts';
import type { WidenedSpan } from './widen-writes.ts';

/** An answered request's bar encloses its dot. */
const DOT_PX = 5;

function kindOf({ isRead, isOpen, isHeld }: FirstRequest): Box['kind'] {
  if (isRead) return isOpen ? 'open-read' : 'read';
  if (isOpen) return 'open-write';
  return isHeld ? 'held-write' : 'write';
}

/** A bar yields to the lane's own labels, which fill the span as well. */
export function layOutBars(
  space: StripSpace,
  requests: readonly FirstRequest[],
  lane: readonly Box[],
): readonly Box[] {
  const labels = lane.flatMap((box) => (box.text ? textBoxOf(space, box) : []));
  const bars: Box[] = [];
  for (const request of sort(requests, ({ fromUs }) => fromUs)) {
    const dotPx = request.isOpen ? 0 : DOT_PX;
    const left = Math.max(xOf(space, request.fromUs), bars.at(-1)?.right ?? 0);
    const right = xOf(space, request.toUs) + dotPx;
    const roomPx = right - left - 2 * dotPx;
    const bar = { kind: kindOf(request), left, right, text: '' };
    if (roomPx > 0 && !labels.some((label) => overlap(label, bar))) bars.push(bar);
  }
  return bars;
}

/** Deepens a healthy lane's color across the widened spans, because few of its dots fall there. */
export const layOutTints = (
  space: StripSpace,
  spans: readonly WidenedSpan[],
  lane: readonly Box[],
): readonly Box[] =>
  spans.flatMap(({ request, counterpart }) =>
    lane.flatMap((box): Box[] => {
      if (!request || box.kind !== 'normal') return [];
      const left = Math.max(box.left, xOf(space, request.fromUs));
      const right = Math.min(box.right, xOf(space, Math.max(request.toUs, counterpart?.toUs ?? 0)));
      return left < right ? [{ kind: 'widened', left, right, text: '' }] : [];
    }),
  );
