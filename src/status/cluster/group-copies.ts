/** Counts each protection group's copies, as the writer sees them. */

import { memoize } from '../../base/memoize.ts';
import type { ClusterView, GroupView, InstanceView } from '../../sim/aurora/view/view.ts';
import { minQuorumSize, satisfiesQuorum } from '../../sim/aurora/volume/quorum.ts';
import { memoizeByGroup } from '../components/group-memo.ts';
import { hasManyNodes } from '../components/nodes.ts';
import { isSegmentBehind } from '../components/segment-lag.ts';
import { classifyWriter } from './classify.ts';
import { among, countShortfall, isSegmentDataIntact, reachableSegments } from './reachability.ts';

export interface GroupCopies {
  readonly id: number;
  readonly copies: number;
  /** The number of copies that the writer can reach. */
  readonly left: number;
  /** The storage nodes of all its copies, of those out of reach, and of those that are gone. */
  readonly nodes: readonly string[];
  readonly missing: readonly string[];
  readonly destroyed: readonly string[];
  /** The reachable nodes that must catch up before the group has a write quorum. */
  readonly lagging: readonly string[];
  /** How many more copies it needs for its quorums. */
  readonly shortfall: number;
  readonly writeQuorum: number;
  readonly readQuorum: number;
  /** With `full-tail`, the three full copies are a quorum too. A `changing` group needs two quorums. */
  readonly rule: 'count' | 'full-tail' | 'changing';
  readonly hasReadQuorum: boolean;
  /** False if even a restart of every node would leave it without a read quorum. */
  readonly isRecoverable: boolean;
  /** True if a running copy has the pages and every durable record. */
  readonly servesReads: boolean;
  /** True if the cluster has so many nodes that a count of the group's would pass for theirs. */
  readonly isAmongMany: boolean;
}

/** One group's copies, which stand for those of all `groups`. */
export interface CopyCount extends GroupCopies {
  readonly groups: readonly number[];
  readonly groupCount: number;
  /** True if every group of the volume has lost the same nodes, so that none needs naming. */
  readonly isWholeVolume: boolean;
  /** Set if `groups` differ in how many copies they have left, so that `left` is only this one's. */
  readonly isUneven?: boolean;
}

/** A writer that is down or isolated is a condition of its own, and its links do not count. */
export function connectedWriter(view: ClusterView): InstanceView | undefined {
  const { state, instance } = classifyWriter(view);
  return (state === 'writing' || state === 'recovering') && !instance.isolated
    ? instance
    : undefined;
}

function countCopies(view: ClusterView, group: GroupView): GroupCopies {
  const { id, copies, nextWrite: write = group.write, read, segments, places, pgcl } = group;
  const reachable = reachableSegments(view, group, connectedWriter(view));
  const members = segments.filter((_, slot) => places[slot]?.struck === false);
  const intact = segments.filter((each) => isSegmentDataIntact(view, each));
  const outside = (some: typeof segments) =>
    members.flatMap((each) => (some.includes(each) ? [] : each.host));
  const [missing, shortfall] = [outside(reachable), countShortfall(group, reachable)];
  // A replacement that is still being copied has a gap too.
  const behind = reachable.filter((each) => isSegmentBehind(each) || each.percent !== null);
  const ready = reachable.filter((each) => !behind.includes(each));
  const mustCatchUp = shortfall === 0 && !satisfiesQuorum(write, among(ready));
  const hasTails = view.volume.model === 'full-tail';
  const running = missing.length > 0 ? reachableSegments(view, group, undefined) : reachable;
  return {
    id,
    copies,
    left: copies - missing.length,
    nodes: members.map(({ host }) => host),
    missing,
    destroyed: outside(intact),
    lagging: mustCatchUp ? behind.map(({ host }) => host) : [],
    shortfall,
    // Three acks are enough only if they come from the three full segments (SIGMOD'18 §4.2).
    writeQuorum: hasTails ? 4 : minQuorumSize(write),
    readQuorum: minQuorumSize(read),
    rule: 'and' in write ? 'changing' : hasTails ? 'full-tail' : 'count',
    hasReadQuorum: satisfiesQuorum(read, among(reachable)),
    isRecoverable: satisfiesQuorum(read, among(intact)),
    servesReads: running.some(
      ({ kind, percent, scl }) => kind === 'full' && percent === null && scl >= pgcl,
    ),
    isAmongMany: hasManyNodes(view),
  };
}

export const copiesOfGroup = memoizeByGroup(countCopies, (view) => connectedWriter(view)?.id);

export const countGroupCopies = memoize((view: ClusterView): readonly GroupCopies[] =>
  view.groups.map((each) => copiesOfGroup(view, each)),
);

/** Returns the worst off of `some` groups, or null if there are none. Ties go to the first. */
export function worstCount(some: readonly GroupCopies[], groupCount: number): CopyCount | null {
  const compare = (a: GroupCopies, b: GroupCopies) => b.shortfall - a.shortfall || a.left - b.left;
  const [worst] = some.toSorted(compare);
  if (!worst) return null;
  const tied = some.filter((each) => compare(each, worst) === 0);
  const isWholeVolume =
    tied.length === groupCount &&
    tied.every(({ missing }) => missing.every((node) => worst.missing.includes(node)));
  const groups = tied.map(({ id }) => id).sort((a, b) => a - b);
  return { ...worst, groups, groupCount, isWholeVolume };
}

/**
 * Counts all the `failed` groups, because a sentence that named only the worst would imply that the
 * others work. The worst of `first` stands for them.
 */
export function failedCount(
  failed: readonly GroupCopies[],
  groupCount: number,
  first = failed,
): CopyCount | null {
  const worst = worstCount(first, groupCount);
  return (
    worst && {
      ...worst,
      groups: failed.map(({ id }) => id),
      isWholeVolume: !!worstCount(failed, groupCount)?.isWholeVolume,
      isUneven: failed.some(({ left }) => left !== worst.left),
    }
  );
}

/** Returns the storage nodes of all copies that are out of reach. */
export const missingNodes = (groups: readonly GroupCopies[]): readonly string[] => [
  ...new Set(groups.flatMap(({ missing }) => missing)),
];

/** True if two write quorums can have no node in common, so that one can miss the other's writes. */
export const canQuorumsBeDisjoint = ({ copies, writeQuorum }: GroupCopies): boolean =>
  2 * writeQuorum <= copies;
