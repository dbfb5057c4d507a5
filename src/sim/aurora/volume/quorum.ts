/**
 * A quorum set: a Boolean expression over members (SIGMOD'18 §4.1). `M` is the type that identifies
 * a member.
 */
export type Quorum<M = string> =
  | { readonly k: number; readonly of: readonly M[] }
  | { readonly and: readonly Quorum<M>[] }
  | { readonly or: readonly Quorum<M>[] };

/** True if the members for which `has` returns true form a quorum. */
export function satisfiesQuorum<M>(quorum: Quorum<M>, has: (member: M) => boolean): boolean {
  if ('k' in quorum) return countMatching(quorum.of, has) >= quorum.k;
  if ('and' in quorum) return quorum.and.every((part) => satisfiesQuorum(part, has));
  return quorum.or.some((part) => satisfiesQuorum(part, has));
}

/**
 * Returns the read quorum that overlaps every set of a write quorum. It swaps AND with OR, and
 * turns k of n into (n−k+1) of n. For example, 4/6 AND 4/6 becomes 3/6 OR 3/6, as in SIGMOD'18
 * §4.1.
 */
export function dualQuorum<M>(quorum: Quorum<M>): Quorum<M> {
  if ('k' in quorum) return { k: quorum.of.length - quorum.k + 1, of: quorum.of };
  if ('and' in quorum) return { or: quorum.and.map(dualQuorum) };
  return { and: quorum.or.map(dualQuorum) };
}

/**
 * Returns the highest LSN that a quorum of members has reached. For 4/6, this is the fourth largest
 * of the six LSNs. An `and` takes the minimum of its parts, and an `or` takes the maximum.
 */
export function highestQuorumLsn<M>(quorum: Quorum<M>, lsnOf: (member: M) => number): number {
  if ('k' in quorum) return kthLargest(quorum.of, quorum.k, lsnOf);
  const parts = 'and' in quorum ? quorum.and : quorum.or;
  const points = parts.map((part) => highestQuorumLsn(part, lsnOf));
  return 'and' in quorum ? Math.min(...points) : Math.max(...points);
}

function kthLargest<M>(members: readonly M[], k: number, lsnOf: (member: M) => number): number {
  let best = 0;
  for (const member of members) {
    const candidate = lsnOf(member);
    if (candidate <= best) continue;
    let count = 0;
    for (const other of members) if (lsnOf(other) >= candidate) count++;
    if (count >= k) best = candidate;
  }
  return best;
}

function countMatching<M>(members: readonly M[], has: (member: M) => boolean): number {
  let count = 0;
  for (const member of members) if (has(member)) count++;
  return count;
}

/**
 * Returns a lower bound on the number of members in a quorum. For an `and`, this is the size of its
 * largest part.
 */
export function minQuorumSize<M>(quorum: Quorum<M>): number {
  if ('k' in quorum) return quorum.k;
  const parts = ('and' in quorum ? quorum.and : quorum.or).map(minQuorumSize);
  return 'and' in quorum ? Math.max(...parts) : Math.min(...parts);
}
