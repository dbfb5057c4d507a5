import type { FailureDetectionConfig } from '../../sim/aurora/settings/config.ts';
import type { ClusterView, GroupView, InstanceView } from '../../sim/aurora/view/view.ts';
import type { SuggestedAction } from './suggested-actions.ts';

/** What a cluster does and waits for, in one sentence, and what ends the wait. */
export interface ClusterStatus {
  readonly headline: string;
  /** One line more, for whoever has the room. */
  readonly detail: string;
  /** What somebody can do about it; null where nothing is amiss, or nothing helps. */
  readonly action: SuggestedAction | null;
  /** Nobody is answered who writes, until something changes. */
  readonly blocksWrites: boolean;
  /** Time alone changes how the cluster stands. */
  readonly isWaiting: boolean;
}

/** What a situation is made of. */
export interface StatusContext {
  readonly view: ClusterView;
  readonly detection: FailureDetectionConfig;
  /** Who needs the copies: the writer, or whoever opens the volume. */
  readonly writer: InstanceView | undefined;
  /** The protection group that is worst off, and how many more copies it needs. */
  readonly group: GroupView;
  readonly quorumShortfall: number;
}
