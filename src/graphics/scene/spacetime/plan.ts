import { bisector } from 'd3-array';
import type { ActorLocalEvent } from '../../../analysis/history/messages/message.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { clamp } from '../drawing/geometry.ts';
import type { PictureSize } from '../drawing/picture.ts';
import { NARROW_PX } from '../drawing/sheets.ts';
import type { Micros } from '../drawing/view-types.ts';
import { axisOf } from './axis.ts';
import { lastAbout, markNamed } from './emphasis.ts';
import { commitToFollow, followed } from './followed.ts';
import { type Lanes, lanesOf } from './lanes.ts';
import type {
  SeenEvent,
  SeenMessage,
  SpacetimeDisplayOptions,
  SpacetimeHistory,
  SpacetimePlan,
} from './seen.ts';

/** What is seen at once when nobody has chosen a scale: a write from its statement to its last answer. */
const USUAL_MS = 2.5;
export const MIN_PX_PER_MS = 0.5;
export const MAX_PX_PER_MS = 4_000;
const TIMES_PX = 40;
/** Free behind the present moment, for what has just arrived. */
const AHEAD_PX = 40;

export function spacetimePlan(
  view: ClusterView,
  history: SpacetimeHistory,
  options: SpacetimeDisplayOptions,
  { widthPx, heightPx }: PictureSize,
): SpacetimePlan {
  const narrow = widthPx < NARROW_PX;
  const leftPx = narrow ? 58 : 92;
  const bottomPx = heightPx - (narrow ? TIMES_PX * 0.65 : TIMES_PX);
  const insidePx = Math.max(2 * AHEAD_PX, widthPx - leftPx);
  const lanes = lanesFor(view, options.group, bottomPx);
  const pxPerMs = options.pxPerMs ?? (insidePx - AHEAD_PX) / USUAL_MS;
  const span = { fromUs: beginOf(history), toUs: options.nowUs };
  const axis = axisOf(history.activePeriods, span, pxPerMs / 1_000, options.folds);
  const maxScrollPx = Math.max(0, axis.lengthPx + AHEAD_PX - insidePx);
  const scrollPx = clamp(
    options.endUs === null ? maxScrollPx : axis.pxOf(options.endUs) - insidePx,
    0,
    maxScrollPx,
  );
  const fromUs = axis.usAt(scrollPx);
  const toUs = Math.min(options.nowUs, axis.usAt(scrollPx + insidePx));
  const seen = {
    messages: messagesIn(history, lanes, fromUs, toUs),
    events: eventsIn(history, lanes, fromUs, toUs),
  };
  const selectedMark =
    markNamed(seen, options.cursor?.mark ?? null) ?? lastAbout(seen, options.selected);
  const commit = commitToFollow(history.commits, options, selectedMark, { fromUs, toUs });
  const end =
    commit &&
    history.events.findLast(({ action, lsn }) => action === 'return' && lsn === commit.lsn);
  const tip = markNamed(seen, options.pointed) ?? (commit && !options.cursor ? end : selectedMark);
  return {
    ...{ view, history, options, lanes, axis, widthPx, heightPx, leftPx, bottomPx, narrow },
    ...{ scrollPx, toUs, selectedMark, ...seen },
    write: commit && followed(commit, history.messages, view),
    cone: tip ? history.causalConeOf(tip) : null,
    xOf: (us) => leftPx + axis.pxOf(us) - scrollPx,
  };
}

/** A picture is drawn with every frame, and its view changes with events only. */
const laneCache = new WeakMap<ClusterView, { readonly key: string; readonly lanes: Lanes }>();

function lanesFor(
  view: ClusterView,
  group: SpacetimeDisplayOptions['group'],
  heightPx: number,
): Lanes {
  const key = `${group} ${heightPx}`;
  const cached = laneCache.get(view);
  if (cached?.key === key) return cached.lanes;
  const lanes = lanesOf(view, group, heightPx);
  laneCache.set(view, { key, lanes });
  return lanes;
}

/** A breath before the first thing that is kept. */
const beginOf = ({ activePeriods }: SpacetimeHistory): Micros =>
  Math.max(0, (activePeriods[0]?.fromUs ?? 0) - 100);

function messagesIn(
  history: SpacetimeHistory,
  lanes: Lanes,
  fromUs: Micros,
  toUs: Micros,
): readonly SeenMessage[] {
  const seen: SeenMessage[] = [];
  for (const message of history.inFlightBetween(fromUs, toUs)) {
    if (message.kind === 'heartbeat') continue;
    const from = lanes.of(message.from);
    const to = lanes.of(message.to);
    if (from && to && from !== to) seen.push({ message, from, to });
  }
  return seen;
}

const byTime = bisector((event: ActorLocalEvent) => event.atUs);

function eventsIn(
  { events }: SpacetimeHistory,
  lanes: Lanes,
  fromUs: Micros,
  toUs: Micros,
): readonly SeenEvent[] {
  const seen: SeenEvent[] = [];
  for (let i = byTime.left(events, fromUs); i < events.length; i++) {
    const event = events[i];
    if (event === undefined || event.atUs > toUs) break;
    const lane = lanes.of(event.actor);
    // What others do by themselves would only crowd their one lane, but for what concerns everybody.
    if (lane && (lane.kind !== 'others' || event.action === 'failover')) seen.push({ event, lane });
  }
  return seen;
}
