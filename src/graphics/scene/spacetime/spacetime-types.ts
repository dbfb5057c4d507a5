import type { Excerpt } from '../../../analysis/spacetime/excerpt/excerpt.ts';
import type { Recap } from '../../../analysis/spacetime/excerpt/recap.ts';
import type { CausalCone } from '../../../analysis/spacetime/messages/causal-cone.ts';
import type { FollowedWrite } from '../../../analysis/spacetime/messages/followed-write.ts';
import type { ActorLocalEvent, SentMessage } from '../../../analysis/spacetime/messages/message.ts';
import type { MessageRecord } from '../../../analysis/spacetime/messages/message-history.ts';
import type { CommitTiming } from '../../../analysis/writes/commit-timing.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { LabelDensity } from '../drawing/labels.ts';
import type { EntityRef, PictureSize } from '../drawing/picture.ts';
import type { Micros } from '../drawing/view-types.ts';
import type { TimeAxis } from './axis/time-axis.ts';
import type { Lane, LaneLayout } from './lanes.ts';

/** The user's own statement. While its write is in view, that is the followed write. */
export interface MarkedStatement {
  readonly label: string;
  readonly client: string;
  readonly sentUs: Micros;
  readonly txn: CommitTiming['txn'] | null;
}

export interface SpacetimeDisplayOptions {
  /** Set if the history is this excerpt's. The default zoom then fits all of it. */
  readonly excerpt?: Excerpt | undefined;
  /** The heading above the latest messages. */
  readonly recap?: Recap | undefined;
  readonly marked?: MarkedStatement | null;
  readonly labels: LabelDensity;
  readonly group: number | 'all';
  /** The entity hovered elsewhere on the page, or else the selected entity. */
  readonly selected: EntityRef | null;
  /**
   * The ID of the mark under the pointer: `m` followed by a message's `order`, or `e` followed by
   * an event's `id`.
   */
  readonly hoveredMarkId: string | null;
  readonly cursor: { readonly lane: string; readonly markId: string } | null;
  /** The zoom level. Null selects the default, at which one write fits in the viewport. */
  readonly pxPerMs: number | null;
  /** True during playback, when the default zoom level must stay constant. */
  readonly isPlaying?: boolean;
  /** If true, long idle periods are compressed on the time axis. */
  readonly collapseIdle: boolean;
  /** The time at the right edge of the diagram, or null to follow the current time. */
  readonly endUs: Micros | null;
  readonly nowUs: Micros;
  /**
   * The streak whose events are listed on a card, identified by its first event's ID. Null if no
   * streak is expanded.
   */
  readonly expandedStreak: string | null;
}

/** The geometry of the diagram, and the messages and events that are visible in it. */
export interface SpacetimeLayout extends PictureSize {
  readonly view: ClusterView;
  readonly history: MessageRecord;
  readonly options: SpacetimeDisplayOptions;
  readonly lanes: LaneLayout;
  readonly axis: TimeAxis;
  /**
   * The x coordinate at which the lanes begin. `bottomPx` is the y coordinate at which the time
   * axis begins.
   */
  readonly leftPx: number;
  readonly bottomPx: number;
  readonly narrow: boolean;
  /** The length of the time axis that is scrolled out of view to the left. */
  readonly scrollPx: number;
  /** The visible time range. */
  readonly fromUs: Micros;
  readonly toUs: Micros;
  readonly messages: readonly VisibleMessage[];
  readonly events: readonly VisibleEvent[];
  readonly write: FollowedWrite | null;
  /** The mark at the keyboard cursor, or else the last visible mark of the selected entity. */
  readonly selectedMark: ActorLocalEvent | SentMessage | null;
  /**
   * Everything that could have affected the hovered mark, the selected mark or the followed write.
   * Marks outside the cone are dimmed.
   */
  readonly cone: CausalCone | null;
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
