import type { CommitLifecycle } from '../../../analysis/history/commits/commit-tracker.ts';
import type { CausalCone } from '../../../analysis/history/messages/causal-cone.ts';
import type { ActorLocalEvent, SentMessage } from '../../../analysis/history/messages/message.ts';
import type { MessageHistory } from '../../../analysis/history/messages/message-history.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { LabelDensity } from '../drawing/labels.ts';
import type { EntityRef, PictureSize } from '../drawing/picture.ts';
import type { Micros } from '../drawing/view-types.ts';
import type { Lane, LaneLayout } from './lanes.ts';
import type { TimeAxis } from './time-axis.ts';

/** What was said and done: what the picture is made of. */
export type SpacetimeHistory = Pick<
  MessageHistory,
  | 'messages'
  | 'events'
  | 'commits'
  | 'outages'
  | 'activePeriods'
  | 'inFlightBetween'
  | 'isSlow'
  | 'causalConeOf'
>;

/** How the diagram is looked at. */
export interface SpacetimeDisplayOptions {
  readonly labels: LabelDensity;
  readonly group: number | 'all';
  /** What is pointed at elsewhere on the page, else what is selected. */
  readonly selected: EntityRef | null;
  /** The mark under the pointer: `m` and the order of a message, or `e` and the name of an event. */
  readonly hoveredMarkId: string | null;
  readonly cursor: { readonly lane: string; readonly markId: string } | null;
  /** Null lets the picture choose: a write is seen whole. */
  readonly pxPerMs: number | null;
  /** Idle time is cut short. */
  readonly collapseIdle: boolean;
  /** The moment at the right edge; null follows the present. */
  readonly endUs: Micros | null;
  readonly nowUs: Micros;
  /** The run of deeds that is told one by one, by the name of its first; null for none. */
  readonly expandedStreak: string | null;
}

/** A commit record's way to one copy, and that of its answer. */
export interface SegmentRoundTrip {
  readonly redo: SentMessage | null;
  readonly ack: SentMessage | null;
  readonly slot: string;
  /** `late`: the write quorum was complete without it. */
  readonly role: 'open' | 'counted' | 'decides' | 'late';
}

/** The write that the picture is about. */
export interface FollowedWrite {
  readonly commit: CommitLifecycle;
  readonly roundTrips: readonly SegmentRoundTrip[];
  readonly query: SentMessage | null;
  readonly reply: SentMessage | null;
}

/** Where everything in the diagram stands, and what of it can be seen. */
export interface SpacetimeLayout extends PictureSize {
  readonly view: ClusterView;
  readonly history: SpacetimeHistory;
  readonly options: SpacetimeDisplayOptions;
  readonly lanes: LaneLayout;
  readonly axis: TimeAxis;
  /** Where lanes begin, and below which there is only time. */
  readonly leftPx: number;
  readonly bottomPx: number;
  readonly narrow: boolean;
  /** How much of the axis lies left of the picture. */
  readonly scrollPx: number;
  /** The last moment in the picture. */
  readonly toUs: Micros;
  readonly messages: readonly VisibleMessage[];
  readonly events: readonly VisibleEvent[];
  readonly write: FollowedWrite | null;
  /** What the cursor stands on, or else what is selected. */
  readonly selectedMark: ActorLocalEvent | SentMessage | null;
  /** What could have affected what is pointed at, chosen, or the write: it is in ink. */
  readonly cone: CausalCone | null;
  /** Where a moment stands in the picture. */
  xOf(us: Micros): number;
}

export interface VisibleMessage {
  readonly message: SentMessage;
  readonly from: Lane;
  readonly to: Lane;
}

export interface VisibleEvent {
  readonly event: ActorLocalEvent;
  readonly lane: Lane;
}
