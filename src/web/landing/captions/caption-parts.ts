import type { GroupQuorumStatus } from '../../../analysis/history/group-status.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import type { ClusterView, GroupView } from '../../../sim/aurora/view/view.ts';
import { capitalize, spellCount } from '../../../text/format.ts';
import type { HealingPhase } from '../healing/healing-phase.ts';

/** The text below the picture: a headline and a second line. */
export interface Caption {
  readonly headline: string;
  readonly detail: string;
  /** A suggestion of what to kill, restart or reconnect next. It is shown after a power icon. */
  readonly prompt?: string;
}

/** The state of the cluster that a caption describes. */
export type CaptionState =
  | 'healthy'
  | 'other-quorum'
  | 'nodes-down'
  | 'bare-quorum'
  | 'unsafe-quorum'
  | 'zone-down'
  | 'writes-stop'
  | 'writes-wait'
  | 'below-read-quorum'
  | 'no-current-node'
  | 'only-stale-nodes'
  | 'all-down'
  | 'partitioned'
  | 'restarting'
  | 'catching-up'
  | 'writes-resume'
  | 'node-back'
  | 'all-back'
  | 'writer-away'
  | 'writer-restarting'
  | 'recovery-blocked'
  | 'promoting'
  | 'reopened'
  | 'promoted'
  | 'replica-away'
  | 'replica-back'
  | 'commit-lost'
  | 'application-failing';

export interface LandingCaption extends Caption {
  readonly state: CaptionState;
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
}

export const makeCaption = (
  state: CaptionState,
  headline: string,
  detail: string,
  prompt = '',
): LandingCaption => ({
  state,
  headline: capitalize(headline),
  detail: capitalize(detail),
  prompt,
});

export const clickVerb = ({ isTouch }: CaptionContext): string => (isTouch ? 'Tap' : 'Click');
export const restartPrompt = (context: CaptionContext): string =>
  `${clickVerb(context)} a failed node to restart it.`;
export const nodesLeftText = (count: number): string => `${spellCount(count, 'node')} left`;
export const NO_CURRENT_NODE_TEXT = 'No reachable node has the latest writes.';
