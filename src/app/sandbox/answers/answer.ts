import { instanceName } from '../../../analysis/wording/act-result.ts';
import type { Fact, HasFacts } from '../../../lessons/captions/cluster/facts.ts';
import type { ActOf } from '../../../scenario/acts/act-families.ts';
import type { NetworkState } from '../../../sim/aurora/cluster/network.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ClusterView, GroupView } from '../../../sim/aurora/view/view.ts';
import { CONTROL_PLANE_ID } from '../../../sim/aurora/volume/topology.ts';
import { findLeastHealthyGroup } from '../../../status/components/groups.ts';
import type { Claim } from '../../../text/caption.ts';
import type { PartId } from '../../../text/subject.ts';

/** What has come of one act so far. */
export interface Answer extends HasFacts {
  /** A caption's ID is this with the prefix `act.`. */
  readonly id: string;
  /** A short clause, such as "A1 is slow". */
  readonly result: string;
  readonly isRefusal?: true;
  /** A clause such as "commits do not wait for it". It holds only while the cluster can write. */
  readonly effect?: string;
  /** Set if the effect is whether writes continue, which the diagnosis decides. */
  readonly concernsWrites?: true;
  /** The condition whose caption this answer replaces, because the act is its cause. */
  readonly explains?: Fact;
  /** A caption of the state that has one of these facts says the same in fuller words. */
  readonly yieldsTo?: readonly Fact[];
  /** Set if its detail is still worth adding to a caption that states this fact. */
  readonly continues?: Fact | false;
  /** Set if the act can move the workload's reads, so that the detail says where they go. */
  readonly concernsReads?: boolean;
  readonly caveat?: string | undefined;
  /** Sentences that say why. They hold whatever else has failed. */
  readonly detail: string;
  readonly claim: Claim;
  /** What to look at in the picture. */
  readonly parts: readonly PartId[];
}

export interface AnswerFacts {
  readonly view: ClusterView;
  readonly network: NetworkState;
  /** Returns the cluster just before the act. It may need a replay, so call it only if necessary. */
  before(): ClusterView;
}

export type Answerers = {
  readonly [Op in Act['op']]: (act: ActOf<Op>, facts: AnswerFacts) => Answer;
};

export const CONTROL_PLANE_PART: PartId = `service:${CONTROL_PLANE_ID}`;

/** `reason` is a clause. */
export const unchanged = (
  reason: string,
  detail: string,
  part: PartId,
  claim: Claim = {},
): Answer => ({
  id: 'unchanged',
  isRefusal: true,
  result: `No change: ${reason}`,
  detail,
  claim,
  parts: [part],
});

export const nameOf = (view: ClusterView, id: string): string =>
  id === CONTROL_PLANE_ID ? 'the control plane' : instanceName(view, id);

/** Returns the least healthy protection group that has a segment on the node. A spare has none. */
export const groupOn = ({ groups }: ClusterView, node: string): GroupView | null =>
  findLeastHealthyGroup({
    groups: groups.filter(({ segments }) => segments.some(({ host }) => host === node)),
  });

export const spareAnswer = (node: string, result: string, claim: Claim): Answer => ({
  id: 'spare',
  result,
  effect: 'writes do not use it',
  detail: 'It holds none of the volume’s current copies.',
  claim: { ...claim, spares: [node] },
  parts: [`machine:${node}`],
});

/** Returns the machine that an act's target is on, which is the target itself unless it is a segment. */
export const hostOfTarget = ({ network }: AnswerFacts, target: string): string =>
  network.cluster.placeOf(target).host;
