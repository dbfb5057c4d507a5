/** Words the rule and the count behind a stop or a slowdown. Each function returns a clause. */
import { formatPpmAsPercent } from '../../../sim/aurora/narration/format.ts';
import type { Position } from '../../../sim/engine/time.ts';
import { spellCount, spellNumber } from '../../../text/format.ts';
import { formatSpan } from '../../../text/span.ts';
import type { Stretch } from '../clients/experience.ts';
import type { Blocker, ClusterState, QuorumCount } from '../cluster/cluster-state.ts';
import type { Outage } from '../cluster/outages.ts';

const inGroup = ({ group }: QuorumCount): string => (group === null ? '' : ` in PG ${group}`);

/** Returns a clause such as "three nodes left, four needed". The rule is left out while a node is to spare. */
export function describeCount(quorum: QuorumCount, state: 'left' | 'up' = 'left'): string {
  const { left, copies, needed, isMet, isChanging } = quorum;
  if (left === copies && isMet) return `all ${spellCount(left, 'node')} up`;
  const count = `${spellCount(left, 'node')} ${state}${inGroup(quorum)}`;
  if (needed !== null) return left > needed ? count : `${count}, ${spellNumber(needed)} needed`;
  if (isMet) return `${count}, enough for a quorum`;
  return `${count}, ${isChanging ? 'too few during a quorum change' : 'four or all full copies needed'}`;
}

function explainRule({ needed, isChanging }: QuorumCount): string {
  if (needed !== null) return `${needed}`;
  return isChanging ? 'two quorums during a change' : '4, or all 3 full copies';
}

/** Gives the count and the rule to the summary's reader, who may not know yet what a node is. */
export function explainCount(quorum: QuorumCount): string {
  const { left, copies, isMet } = quorum;
  const count = left === 0 ? 'none' : `${isMet ? 'at worst,' : 'only'} ${left}`;
  const nodes = `${count} of ${copies} storage nodes${inGroup(quorum)}`;
  return `${nodes} ${left > 1 ? 'were' : 'was'} reachable; writes need ${explainRule(quorum)}`;
}

export const BLOCKER_CLAUSES: Readonly<Record<Exclude<Blocker, 'quorum'>, string>> = {
  'writer-down': 'the writer was down',
  'writer-partitioned': 'the writer was partitioned',
  'writer-patching': 'the writer was restarting for a patch',
  recovery: 'a failover was replacing the writer',
  'total-loss': 'every message to storage was lost',
};

const SHORT_CLAUSES: Readonly<Partial<Record<Blocker, string>>> = {
  'writer-down': 'no writer',
  'writer-partitioned': 'no reachable writer',
  recovery: 'a failover was under way',
};

export const describeBlockers = ({ blockers, quorum }: ClusterState, state?: 'up'): string =>
  blockers
    .slice(0, 2)
    .map((each) =>
      each === 'quorum'
        ? describeCount(quorum, state)
        : (SHORT_CLAUSES[each] ?? BLOCKER_CLAUSES[each]),
    )
    .join('; ');

const describeLoss = (ppm: number): string => `${formatPpmAsPercent(ppm)} of messages were lost`;

/** Returns what holds up commits in a cluster that can write, or null if the state shows nothing. */
export function describeDrag(state: ClusterState): string | null {
  const { isWriterSlow, slowInQuorum, lossPpm, hasCongestedDisk } = state;
  if (state.needsGossip) return 'redo reached a quorum only by gossip';
  if (isWriterSlow) return 'the writer was slow';
  if (slowInQuorum.length > 1) return 'the quorum needed a slow node';
  if (slowInQuorum.length > 0) return `the quorum needed the slow node ${slowInQuorum[0]}`;
  if (hasCongestedDisk) return 'SQL had injected disk congestion';
  return lossPpm > 0 ? describeLoss(lossPpm) : null;
}

/** Explains a stop in a cluster that has a writer and enough nodes, if the state can. */
export function describeStall({ state, followsDrop }: Outage): string | null {
  const { lagging, lossPpm, quorum } = state;
  if (lossPpm > 0) return describeLoss(lossPpm);
  if (followsDrop) return 'a dropped message left too few acks';
  if (lagging.length > 0 && !state.needsGossip)
    return `${lagging.length > 1 ? spellCount(lagging.length, 'node') : lagging[0]} had to catch up for a quorum`;
  return quorum.isChanging ? 'both an old and a new quorum had to ack' : describeDrag(state);
}

export function describeResumption(
  { isOpen, isAbandoned, toUs }: Stretch,
  since: Position,
): string {
  if (isAbandoned) return 'no client tried its write again';
  // The outage lasts until a reply arrives, but the picture may already show the commit.
  return isOpen
    ? 'no new commit has reached a client'
    : `writes resumed ${formatSpan(toUs - since.timeUs)} later`;
}
