import type { Quorum } from './quorum.ts';
import { parseSegmentId, type SegmentId } from './topology.ts';

/**
 * Formats a quorum expression in the notation of SIGMOD'18 §4.1, such as `4/6 of abcdef`.
 * Subexpressions are joined with AND or OR, and nested ones are parenthesized.
 */
export function formatQuorum(quorum: Quorum, isNested = false): string {
  if ('k' in quorum) return `${quorum.k}/${quorum.of.length} of ${quorum.of.join('')}`;
  const [operator, parts] =
    'and' in quorum ? ([' AND ', quorum.and] as const) : ([' OR ', quorum.or] as const);
  const text = parts.map((part) => formatQuorum(part, true)).join(operator);
  return isNested && parts.length > 1 ? `(${text})` : text;
}

/** Replaces the segment IDs in a quorum expression with member letters. */
export function toMemberLetters(quorum: Quorum<SegmentId>): Quorum<string> {
  if ('k' in quorum)
    return { k: quorum.k, of: quorum.of.map((id) => parseSegmentId(id).member).toSorted() };
  return 'and' in quorum
    ? { and: quorum.and.map(toMemberLetters) }
    : { or: quorum.or.map(toMemberLetters) };
}
