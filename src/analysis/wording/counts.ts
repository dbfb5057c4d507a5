/** Words a group's copies together with its quorum rule. Every function returns a clause. */
import type { CopyCount } from '../../status/cluster/group-copies.ts';
import { spellNumber } from '../../text/format.ts';
import {
  describeCopies,
  inGroups,
  isOneSubject,
  nameGroups,
  spellCopies,
  spellLeft,
  VERBS,
} from './causes.ts';

/** Returns a clause such as "three nodes left, four needed". The rule is left out while a node is to spare. */
export function describeCount(count: CopyCount, state: 'left' | 'up' = 'left'): string {
  const { left, copies, writeQuorum, shortfall, rule } = count;
  if (count.isUneven) return describeCopies(count, VERBS.past);
  const isMet = shortfall === 0;
  const all = left === copies && isMet ? 'all ' : '';
  const up = count.isAmongMany
    ? `${nameGroups(count)} had ${all}${spellCopies(left)} up`
    : `${all}${spellLeft(count)} up${inGroups(count)}`;
  if (all) return up;
  const nodes = state === 'up' ? up : describeCopies(count, VERBS.past);
  if (isPlainCount(count))
    return left > writeQuorum ? nodes : `${nodes}, ${spellNumber(writeQuorum)} needed`;
  if (isMet) return `${nodes}, enough for a quorum`;
  return `${nodes}, ${rule === 'full-tail' ? 'four or all full copies needed' : 'too few during a quorum change'}`;
}

/** False if the rule is more than a count, as with tail segments or during a membership change. */
export const isPlainCount = ({ rule, shortfall, left, writeQuorum }: CopyCount): boolean =>
  rule !== 'full-tail' && (shortfall === 0) === left >= writeQuorum;

/** For a past loss of the quorum that does not deserve its count. */
export const QUORUM_WAS_LOST = 'storage had no write quorum';

function explainRule(count: CopyCount): string {
  if (isPlainCount(count)) return `${count.writeQuorum}`;
  return count.rule === 'full-tail' ? '4, or all 3 full copies' : 'two quorums during a change';
}

function explainGroups(count: CopyCount): string {
  const { left, copies, shortfall, isUneven } = count;
  if (isUneven) return describeCopies(count, VERBS.past);
  return `${shortfall === 0 ? 'at worst, ' : ''}${nameGroups(count)} had ${left || 'none'} of ${isOneSubject(count) ? 'its' : 'their'} ${copies} copies`;
}

/** Gives a past count and the rule to a reader who may not know yet what a node is. */
export function explainCount(count: CopyCount): string {
  const { left, copies, shortfall, isUneven, isAmongMany } = count;
  if (isUneven || isAmongMany) return `${explainGroups(count)}; writes need ${explainRule(count)}`;
  const some = left === 0 ? 'none' : `${shortfall === 0 ? 'at worst,' : 'only'} ${left}`;
  const nodes = `${some} of ${copies} storage nodes${inGroups(count)}`;
  // A node whose disk was destroyed can be running again, without its copy.
  const state =
    count.destroyed.length > 0 ? 'had a usable copy' : `${left > 1 ? 'were' : 'was'} reachable`;
  return `${nodes} ${state}; writes need ${explainRule(count)}`;
}
