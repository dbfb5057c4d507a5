/** Draws the record that a replica has received: waiting beside its page, or applied to it. */
import { easeCubicInOut } from 'd3-ease';
import type { ClusterModel } from '../../../../analysis/cluster/model.ts';
import type { StreamActivity } from '../../../../analysis/cluster/value-model.ts';
import type { Point, Rect } from '../../drawing/display-list.ts';
import { bottom, center, interpolatePoint, right } from '../../drawing/geometry.ts';
import type { Pen } from '../../drawing/pen.ts';
import { progressSince } from '../columns/axis.ts';
import type { FrameDisplay } from '../display.ts';
import type { ClusterLayout } from '../layout/types.ts';
import { recordSlot } from '../layout/value-page.ts';
import { isDurableIn, redoPen } from '../marks.ts';
import { isHeldRecord } from '../values/memory.ts';
import { drawValueRecord, recordWidth } from '../values/word.ts';

/** Playback skips idle time soon after an event, so the slide must be short. */
const SLIDE_SECONDS = 0.35;

/** A record slides in from the wire's end at `entry`, and on to the page when it is applied. */
function recordCorner(
  { kind, atUs = -Infinity }: StreamActivity,
  slot: Rect,
  entry: Point,
  display: FrameDisplay,
): Point {
  const waiting = { x: entry.x, y: slot.y };
  const t = easeCubicInOut(progressSince(atUs, SLIDE_SECONDS, display));
  return (kind === 'queued' ? interpolatePoint(entry, waiting) : interpolatePoint(waiting, slot))(
    t,
  );
}

export function drawReplicaRecords(
  pen: Pen,
  { zones, log }: ClusterModel,
  layout: ClusterLayout,
  display: FrameDisplay,
): void {
  const writerY = layout.instances.get(layout.writerId ?? '')?.box.y ?? 0;
  for (const { id, memory } of zones.flatMap(({ instances }) => instances)) {
    const [place, record] = [layout.instances.get(id), memory?.activity];
    const slot = place && recordSlot(place);
    if (!slot || !isHeldRecord(record)) continue;
    const w = Math.min(slot.w, recordWidth(pen, record.value, 14));
    const entryY = writerY < slot.y ? place.box.y : bottom(place.box);
    const at = recordCorner(record, slot, { x: right(slot) - w, y: entryY - slot.h / 2 }, display);
    // A replica applies a record as soon as it learns that it is durable, which the writer knew earlier.
    const ink = redoPen(pen, record.kind === 'applied' && isDurableIn(log, record.lsn));
    const box = { ...slot, ...at, w };
    ink.withOwner(id, 1, () =>
      drawValueRecord(ink, 'activity-record', 'pending', record.value, { ...box, ...center(box) }),
    );
  }
}
