import { type Quorum, satisfiesQuorum } from './quorum.ts';
import type { SegmentId } from './topology.ts';

export type SegmentQuorum = Quorum<SegmentId>;

/** Returns the distinct members of a quorum expression. */
export function quorumMembers(quorum: SegmentQuorum): readonly SegmentId[] {
  if ('k' in quorum) return quorum.of;
  const parts = 'and' in quorum ? quorum.and : quorum.or;
  return [...new Set(parts.flatMap(quorumMembers))];
}

function subsetsOf(members: readonly SegmentId[]): readonly (readonly SegmentId[])[] {
  return Array.from({ length: 2 ** members.length }, (_, bits) =>
    members.filter((_, i) => (bits & (1 << i)) !== 0),
  );
}

/** Returns the sets that satisfy the quorum and have no proper subset that does. */
export function minimalQuorumSets(quorum: SegmentQuorum): readonly (readonly SegmentId[])[] {
  const isQuorum = (set: readonly SegmentId[]): boolean =>
    satisfiesQuorum(quorum, (id) => set.includes(id));
  return subsetsOf(quorumMembers(quorum)).filter(
    (set) => isQuorum(set) && set.every((omitted) => !isQuorum(set.filter((id) => id !== omitted))),
  );
}

/** Returns the pairs of minimal sets, one from each quorum, that have no member in common. */
export function disjointQuorumPairs(one: SegmentQuorum, other: SegmentQuorum): readonly string[] {
  const others = minimalQuorumSets(other);
  return minimalQuorumSets(one).flatMap((a) =>
    others
      .filter((b) => !a.some((id) => b.includes(id)))
      .map((b) => `${formatMemberSet(a)} ${formatMemberSet(b)}`),
  );
}

/** Formats a set of segments as their member letters, in alphabetical order. */
export const formatMemberSet = (set: readonly SegmentId[]): string =>
  set
    .map((id) => id.replace(/^\d+\/|@.*$/g, ''))
    .toSorted()
    .join('');
