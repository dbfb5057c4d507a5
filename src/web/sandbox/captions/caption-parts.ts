import type { GroupQuorumStatus } from '../../../analysis/history/group-status.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import type { ClusterView, GroupView } from '../../../sim/aurora/view/view.ts';
import { isNodeReachable } from '../../../status/components/nodes.ts';
import type { Caption as BaseCaption, Claim } from '../../../text/caption.ts';
import { capitalize } from '../../../text/format.ts';
import type { PartId } from '../../../text/subject.ts';
import type { HealingPhase } from '../healing/healing-phase.ts';

/** The text below the first screen's picture. */
export interface Caption extends BaseCaption {
  /** A suggestion of what to kill, restart or reconnect next. It is shown after a power icon. */
  readonly prompt?: string;
}

/** A trouble that no kill or partition causes by itself. */
export type TroubleCaptionId =
  | 'cluster.broken-rule'
  | 'cluster.destroyed'
  | 'cluster.total-loss'
  | 'cluster.two-quorums'
  | 'cluster.replacing-writer'
  | 'cluster.no-failover'
  | 'cluster.control-down'
  | 'cluster.patching'
  | 'cluster.injected-fault'
  | 'cluster.group-blocked'
  | 'cluster.undo-full'
  | 'cluster.reconnecting';

/** The state of the cluster that a caption describes. */
export type ClusterCaptionId =
  | TroubleCaptionId
  | 'cluster.healthy'
  | 'cluster.other-quorum'
  | 'cluster.nodes-down'
  | 'cluster.bare-quorum'
  | 'cluster.unsafe-quorum'
  | 'cluster.zone-down'
  | 'cluster.writes-stop'
  | 'cluster.writes-wait'
  | 'cluster.links-cut'
  | 'cluster.record-waits'
  | 'cluster.below-read-quorum'
  | 'cluster.no-current-node'
  | 'cluster.only-stale-nodes'
  | 'cluster.all-down'
  | 'cluster.partitioned'
  | 'cluster.restarting'
  | 'cluster.catching-up'
  | 'cluster.gossip-sent'
  | 'cluster.gap-filled'
  | 'cluster.writes-resume'
  | 'cluster.node-back'
  | 'cluster.all-back'
  | 'cluster.writer-away'
  | 'cluster.writer-restarting'
  | 'cluster.recovery-blocked'
  | 'cluster.detecting'
  | 'cluster.recovery-cut-off'
  | 'cluster.target-changed'
  | 'cluster.promoting'
  | 'cluster.log-end'
  | 'cluster.reopened'
  | 'cluster.promoted'
  | 'cluster.replica-away'
  | 'cluster.replica-back'
  | 'cluster.commit-lost'
  | 'cluster.application-failing';

export interface SandboxCaption extends Caption {
  readonly id: ClusterCaptionId;
}

/** The inputs from which a caption is generated. */
export interface CaptionContext {
  readonly view: ClusterView;
  readonly group: GroupView;
  readonly quorumStatus: GroupQuorumStatus;
  /** The interventions applied up to the current position. */
  readonly interventions: readonly Intervention[];
  /** The number of acknowledged commits that were lost. */
  readonly lostCommitCount: number;
  /** Without it, one caption covers all phases of a recovery or a catch-up. */
  readonly healing?: HealingPhase | null;
  /** If true, prompts say "Tap" instead of "Click". */
  readonly isTouch?: boolean;
  /** True if the screen has the field for the reader's word, and leads into the story. */
  readonly isHome?: boolean;
}

export const makeCaption = (
  id: ClusterCaptionId,
  claim: Claim,
  headline: string,
  detail: string,
  subject: BaseCaption['subject'],
  prompt = '',
): SandboxCaption => ({
  id,
  headline: capitalize(headline),
  detail: capitalize(detail),
  claim,
  subject,
  prompt,
});

export const clickVerb = ({ isTouch }: CaptionContext): string => (isTouch ? 'Tap' : 'Click');
export const restartPrompt = (context: CaptionContext): string =>
  `${clickVerb(context)} a failed node to restart it.`;
export const claimNodesLeft = (count: number, canWrite: boolean): Claim => ({
  liveSegments: count,
  canWrite,
  showsLiveAcksUpTo: count,
});
export const NO_CURRENT_NODE_TEXT = 'No reachable node has the latest writes.';

export const pointAt = (label: string, ...parts: readonly PartId[]) => ({ label, parts });

/** Returns the facts that the library's steps about failed storage nodes take. */
export const outageOf = ({ view, group, quorumStatus }: CaptionContext) => ({
  ...quorumStatus,
  left: quorumStatus.reachable,
  failed: view.hosts
    .filter((node) => !isNodeReachable(node) && group.segments.some(({ host }) => host === node.id))
    .map(({ id }) => id),
});
