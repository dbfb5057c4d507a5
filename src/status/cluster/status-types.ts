import type { FailureDetectionConfig } from '../../sim/aurora/settings/config.ts';
import type { ClusterView, GroupView, InstanceView } from '../../sim/aurora/view/view.ts';
import type { Caption } from '../../text/caption.ts';
import type { SuggestedAction } from './suggested-actions.ts';

/**
 * A summary of what the cluster is doing or waiting for, with an action that would resolve the
 * problem.
 */
export interface ClusterStatus extends Caption {
  /** The action suggested to the user, or null if none is needed or none would help. */
  readonly action: SuggestedAction | null;
  /** True if writes cannot complete in the current state. */
  readonly blocksWrites: boolean;
  /** True if the state will change over time without any user action. */
  readonly isWaiting: boolean;
}

/** The inputs shared by the functions that describe the cluster's status. */
export interface StatusContext {
  readonly view: ClusterView;
  readonly detection: FailureDetectionConfig;
  /** The writer, or the instance that is recovering the volume. */
  readonly writer: InstanceView | undefined;
  /**
   * The protection group to describe, normally the least healthy one. `quorumShortfall` is the
   * number of additional segments that it needs for a quorum.
   */
  readonly group: GroupView;
  readonly quorumShortfall: number;
  /** True if the missing quorum holds up every write, and not only those to its own group. */
  readonly isVolumeBlocked: boolean;
}
