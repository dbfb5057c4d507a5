/** Words the rule and the count behind a stop or a slowdown. Each function returns a clause. */
import { formatPpmAsPercent } from '../../../sim/aurora/narration/format.ts';
import type { Position } from '../../../sim/engine/time.ts';
import { formatList, spellCount, spellNumber } from '../../../text/format.ts';
import type { Stretch } from '../clients/experience.ts';
import type { Blocker, ClusterState, QuorumCount } from '../cluster/cluster-state.ts';
import { formatSpan } from './duration.ts';

const inGroup = ({ group }: QuorumCount): string => (group === null ? '' : ` in PG ${group}`);

/** Returns a clause such as "three nodes left, four needed". */
export function describeCount(quorum: QuorumCount, state: 'left' | 'up' = 'left'): string {
  const { left, copies, needed, isMet } = quorum;
  const count =
    left === copies
      ? `all ${spellCount(left, 'node')} up`
      : `${spellCount(left, 'node')} ${state}${inGroup(quorum)}`;
  if (needed === null) return `${count}, ${isMet ? '' : 'not '}a write quorum`;
  return `${count}, ${spellNumber(needed)} needed`;
}

/** The same for the summary, whose reader may not know yet what a node is. */
export function explainCount(quorum: QuorumCount): string {
  const { left, copies, needed, isMet } = quorum;
  const count = left === 0 ? 'none' : `${isMet ? 'at least' : 'only'} ${spellNumber(left)}`;
  const rule =
    needed === null
      ? `which was ${isMet ? '' : 'not '}a write quorum`
      : `and a write needs ${spellNumber(needed)}`;
  return `${count} of ${spellNumber(copies)} storage nodes${inGroup(quorum)} ${left > 1 ? 'were' : 'was'} reachable, ${rule}`;
}

export const BLOCKER_CLAUSES: Readonly<Record<Exclude<Blocker, 'quorum'>, string>> = {
  'writer-down': 'the only writer was down',
  'writer-partitioned': 'the only writer was partitioned',
  'writer-patching': 'the writer was restarting for a patch',
  recovery: 'a failover was replacing the writer',
  'total-loss': 'every message to storage was lost',
};

const SHORT_CLAUSES: Readonly<Partial<Record<Blocker, string>>> = {
  'writer-down': 'no writer',
  'writer-partitioned': 'no reachable writer',
  recovery: 'no writer during recovery',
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

/** Returns what holds up commits in a cluster that can write, or null if the state shows nothing. */
export function describeDrag({ isWriterSlow, slowInQuorum, lossPpm }: ClusterState): string | null {
  if (isWriterSlow) return 'the writer was slow';
  if (slowInQuorum.length > 1) return 'the quorum needed a slow node’s ack';
  if (slowInQuorum.length > 0) return `the quorum needed slow ${formatList(slowInQuorum)}’s ack`;
  return lossPpm > 0 ? `${formatPpmAsPercent(lossPpm)} of messages were lost` : null;
}

export function describeResumption(
  { isOpen, isAbandoned, toUs }: Stretch,
  since: Position,
): string {
  if (isAbandoned) return 'no client tried its write again';
  return isOpen
    ? 'writes have not resumed'
    : `writes resumed ${formatSpan(toUs - since.timeUs)} later`;
}
