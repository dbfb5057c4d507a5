import { isKeyBefore } from '../ids.ts';
import { type KeyBound, rangeFromBounds, withLowerBound, withUpperBound } from './bounds.ts';
import type { RowFilter } from './row-filter.ts';
import type { KeyRange } from './tree.ts';

/**
 * True if the filter is only a bound on the primary key. The scan range enforces such a filter, so
 * rows need not be checked against it.
 */
export const isKeyBound = (key: number, check: RowFilter): check is RowFilter & KeyBound =>
  'column' in check &&
  check.column === key &&
  !check.needsScan &&
  ['=', '<', '<=', '>', '>='].includes(check.is) &&
  check.value !== null;

/**
 * Returns the key ranges that can contain matching rows, as a linked list in ascending order, or
 * null if there are none.
 */
export const scanRangeFor = (key: number, checks: readonly RowFilter[]): KeyRange | null =>
  linkRanges(disjointRangesFor(key, checks));

export const linkRanges = (ranges: readonly KeyRange[]): KeyRange | null =>
  ranges.reduceRight<KeyRange | null>((next, range) => ({ ...range, next }), null);

/**
 * Returns sorted, non-overlapping key ranges for the filters. If there is no OR filter, the result
 * is a single range, which may be empty.
 */
function disjointRangesFor(key: number, checks: readonly RowFilter[]): readonly KeyRange[] {
  let ranges: readonly KeyRange[] = [
    rangeFromBounds(checks.filter((check) => isKeyBound(key, check))),
  ];
  for (const check of checks) {
    if (check.is !== 'any') continue;
    const others = mergeRanges(
      check.of.flatMap((alternative) => disjointRangesFor(key, alternative)),
    );
    ranges = ranges
      .flatMap((range) => others.map((other) => intersectRanges(range, other)))
      .filter(isNonEmptyRange);
  }
  return ranges;
}

function intersectRanges(range: KeyRange, { from, fromOpen, to, toOpen }: KeyRange): KeyRange {
  const above = from === null ? range : withLowerBound(range, from, fromOpen);
  return to === null ? above : withUpperBound(above, to, toOpen);
}

export const isNonEmptyRange = ({ from, fromOpen, to, toOpen }: KeyRange): boolean =>
  from === null || to === null || isKeyBefore(from, to) || (from === to && !fromOpen && !toOpen);

/** Sorts the ranges, drops empty ones and merges those that overlap. */
function mergeRanges(ranges: readonly KeyRange[]): readonly KeyRange[] {
  const merged: KeyRange[] = [];
  for (const range of ranges.filter(isNonEmptyRange).toSorted(byStart)) {
    const last = merged.at(-1);
    if (last === undefined || !isNonEmptyRange(intersectRanges(last, range))) merged.push(range);
    else if (endsAfter(range, last))
      merged[merged.length - 1] = { ...last, to: range.to, toOpen: range.toOpen };
  }
  return merged;
}

function byStart(a: KeyRange, b: KeyRange): number {
  if (a.from === b.from) return Number(a.fromOpen) - Number(b.fromOpen);
  return a.from === null || (b.from !== null && isKeyBefore(a.from, b.from)) ? -1 : 1;
}

function endsAfter(range: KeyRange, { to, toOpen }: KeyRange): boolean {
  if (to === null || range.to === null) return to !== null;
  return isKeyBefore(to, range.to) || (to === range.to && toOpen && !range.toOpen);
}
