import type { PageReadLifecycle } from '../../../analysis/history/page-read-lifecycle.ts';
import type { WriteLifecycle } from '../../../analysis/history/write-lifecycle.ts';
import type { ClusterView, GroupView, QuorumMeterView } from '../../../sim/aurora/view/view.ts';
import type { Lsn, Micros } from '../drawing/view-types.ts';
import type { Theme } from '../theme/palettes.ts';

/** The acks that the hexagon shows. Captions and the screen-reader description use the same count. */
export type AckTally = Omit<QuorumMeterView, 'lsn'> & {
  /**
   * Set if the last write is durable but too few nodes are left for a write quorum. In that case,
   * `acked` is the number of healthy nodes instead of the number of acks.
   */
  readonly countsNodes?: true;
  /** Set if `acked` is the number of nodes that serve a page read. */
  readonly countsReads?: true;
  /** Set if `acked` counts the replies to a recovering writer. */
  readonly countsReplies?: true;
  /** True if nothing has been sent, so the hexagon shows its name instead of a count. */
  readonly isIdle?: boolean;
};

/**
 * The state that the landing scene draws: one protection group, the latest write to it, and the
 * page read if the user requested one.
 */
export interface LandingMoment {
  readonly view: ClusterView;
  readonly group: GroupView;
  readonly write: WriteLifecycle | null;
  readonly page: PageReadLifecycle | null;
  /** The number of acks in a write quorum. */
  readonly needed: number;
  /** True if the latest write is blocked because too few segments are left for a write quorum. */
  readonly isStalled: boolean;
  /** The LSN of the record that the user has selected, or null. */
  readonly selectedLsn: Lsn | null;
  /** True while the user is stepping through the write. The picture then also shows LSNs. */
  readonly stepping?: boolean;
  /** The instance whose card leaves space for a page in its buffer cache. */
  readonly pageHolder?: string | undefined;
  /** A short label for the error that the client received, such as "error: connection lost". */
  readonly clientError?: string | undefined;
  /**
   * The followed write's own acks, which replace the group's quorum meter. An ack still counts
   * after its node fails.
   */
  readonly tally?: AckTally | undefined;
}

export interface LandingDisplayOptions {
  readonly theme: Theme;
  readonly shownUs: Micros;
  /** The playback rate, in simulated microseconds per second of wall-clock time. */
  readonly rateUs: Micros;
  readonly reducedMotion: boolean;
}
