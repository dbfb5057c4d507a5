import { bisector } from 'd3-array';
import type { ActorLocalEvent } from '../../../analysis/spacetime/messages/message.ts';
import type { MessageRecord } from '../../../analysis/spacetime/messages/message-history.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { clamp } from '../drawing/geometry.ts';
import { NARROW_VIEWPORT_PX } from '../drawing/layers.ts';
import type { PictureSize } from '../drawing/picture.ts';
import type { Micros } from '../drawing/view-types.ts';
import type { DiagramCache } from './diagram-cache.ts';
import { findLastMarkForEntity, findMarkById } from './emphasis.ts';
import { frameTimeAxis, unlessScrolledOut } from './framing.ts';
import { headingHeightPx } from './labels/excerpt-labels.ts';
import { type LaneLayout, layoutLanes } from './lanes.ts';
import type {
  SpacetimeDisplayOptions,
  SpacetimeLayout,
  VisibleEvent,
  VisibleMessage,
} from './spacetime-types.ts';

export const MIN_PX_PER_MS = 0.5;
export const MAX_PX_PER_MS = 4_000;
/** The space for the lanes' names, and for the time axis. */
const MARGINS = { narrow: { leftPx: 58, axisPx: 26 }, wide: { leftPx: 92, axisPx: 40 } };
/**
 * The empty space to the right of the current time, so that marks at the current time are not
 * clipped.
 */
export const END_PADDING_PX = 40;

export function planSpacetimeLayout(
  view: ClusterView,
  history: MessageRecord,
  options: SpacetimeDisplayOptions,
  { widthPx, heightPx }: PictureSize,
  cache: DiagramCache,
): SpacetimeLayout {
  const narrow = widthPx < NARROW_VIEWPORT_PX;
  const { leftPx, axisPx } = MARGINS[narrow ? 'narrow' : 'wide'];
  const bottomPx = heightPx - axisPx;
  const plotWidthPx = Math.max(2 * END_PADDING_PX, widthPx - leftPx);
  const { excerpt, group, recap } = options;
  const copiesOf = (id: number) => excerpt?.copies ?? view.groups[id]?.segments ?? [];
  const topPx = headingHeightPx(options, narrow);
  const lanes = cache.lanes([view, group, excerpt, recap, topPx, bottomPx], () => {
    const copies = group !== 'all' ? copiesOf(group) : view.groups.length > 1 ? group : copiesOf(0);
    return layoutLanes(view, copies, (excerpt ?? recap)?.instances, topPx, bottomPx);
  });
  const axis = frameTimeAxis(history, options, plotWidthPx - END_PADDING_PX);
  const maxScrollPx = Math.max(0, axis.lengthPx + END_PADDING_PX - plotWidthPx);
  const scrollPx = clamp(
    options.endUs === null ? maxScrollPx : axis.pxOf(options.endUs) - plotWidthPx,
    0,
    maxScrollPx,
  );
  const fromUs = axis.usAt(scrollPx);
  const toUs = Math.min(options.nowUs, axis.usAt(scrollPx + plotWidthPx));
  const messages = visibleMessages(history, lanes, fromUs, toUs);
  const events = visibleEvents(history, lanes, fromUs, toUs);
  const visible = { messages, events };
  const selectedMark =
    findMarkById(visible, options.cursor?.markId ?? null) ??
    findLastMarkForEntity(visible, options.selected);
  const nearest = history.chooseCommit({ ...options, selectedMark, fromUs, toUs });
  const commit =
    excerpt?.commit ?? (selectedMark ? nearest : unlessScrolledOut(nearest, options, fromUs));
  const inputs = [commit, view, history, history.count];
  const write = commit && cache.write(inputs, () => history.follow(commit, copiesOf(commit.group)));
  const coneApex =
    findMarkById(visible, options.hoveredMarkId) ??
    (write && !options.cursor ? write.returnEvent : selectedMark);
  return {
    view,
    history,
    options,
    lanes,
    axis,
    widthPx,
    heightPx,
    leftPx,
    bottomPx,
    narrow,
    scrollPx,
    fromUs,
    toUs,
    selectedMark,
    messages,
    events,
    write,
    cone: coneApex ? history.causalConeOf(coneApex) : null,
    xOf: (us) => leftPx + axis.pxOf(us) - scrollPx,
  };
}

function visibleMessages(
  history: MessageRecord,
  lanes: LaneLayout,
  fromUs: Micros,
  toUs: Micros,
): readonly VisibleMessage[] {
  const visible: VisibleMessage[] = [];
  for (const message of history.inFlightBetween(fromUs, toUs)) {
    if (message.kind === 'heartbeat') continue;
    const from = lanes.forActor(message.from);
    const to = lanes.forActor(message.to);
    if (from && to && from !== to) visible.push({ message, from, to });
  }
  return visible;
}

const eventTimeBisector = bisector((event: ActorLocalEvent) => event.atUs);

function visibleEvents(
  { events }: MessageRecord,
  lanes: LaneLayout,
  fromUs: Micros,
  toUs: Micros,
): readonly VisibleEvent[] {
  const visible: VisibleEvent[] = [];
  for (let i = eventTimeBisector.left(events, fromUs); i < events.length; i++) {
    const event = events[i];
    if (event === undefined || event.atUs > toUs) break;
    const lane = lanes.forActor(event.actor);
    // Local events would crowd the shared `others` lane, so it shows only failovers, which affect
    // the whole cluster.
    if (lane && (lane.kind !== 'others' || event.action === 'failover'))
      visible.push({ event, lane });
  }
  return visible;
}
