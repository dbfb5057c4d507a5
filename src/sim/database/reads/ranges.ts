import { isBefore } from '../ids.ts';
import { type Bound, rangeWithin, withLowerBound, withUpperBound } from './bounds.ts';
import type { Check } from './check.ts';
import type { KeyRange } from './tree.ts';

/** Whether a check is no more than a bound of the key, so that a scan within the range need not look at it. */
export const isBound = (key: number, check: Check): check is Check & Bound =>
  check.is !== 'any' &&
  check.column === key &&
  ['=', '<', '<=', '>', '>='].includes(check.is) &&
  check.value !== null;

/** The keys of all rows that can satisfy the checks, as ranges from the lowest on; null when there are none. */
export function rangeOf(key: number, checks: readonly Check[]): KeyRange | null {
  return rangesOf(key, checks).reduceRight<KeyRange | null>(
    (next, range) => ({ ...range, next }),
    null,
  );
}

/** Ranges that do not meet, in order. One that bounds alone describe stays, though it may hold no key. */
function rangesOf(key: number, checks: readonly Check[]): readonly KeyRange[] {
  let ranges: readonly KeyRange[] = [rangeWithin(checks.filter((check) => isBound(key, check)))];
  for (const check of checks) {
    if (check.is !== 'any') continue;
    const others = united(check.of.flatMap((alternative) => rangesOf(key, alternative)));
    ranges = ranges
      .flatMap((range) => others.map((other) => common(range, other)))
      .filter(isNonEmptyRange);
  }
  return ranges;
}

function common(range: KeyRange, { from, fromOpen, to, toOpen }: KeyRange): KeyRange {
  const above = from === null ? range : withLowerBound(range, from, fromOpen);
  return to === null ? above : withUpperBound(above, to, toOpen);
}

const isNonEmptyRange = ({ from, fromOpen, to, toOpen }: KeyRange): boolean =>
  from === null || to === null || isBefore(from, to) || (from === to && !fromOpen && !toOpen);

/** The same keys as ranges that do not meet. */
function united(ranges: readonly KeyRange[]): readonly KeyRange[] {
  const apart: KeyRange[] = [];
  for (const range of ranges.filter(isNonEmptyRange).toSorted(byStart)) {
    const last = apart.at(-1);
    if (last === undefined || !isNonEmptyRange(common(last, range))) apart.push(range);
    else if (reachesBeyond(range, last))
      apart[apart.length - 1] = { ...last, to: range.to, toOpen: range.toOpen };
  }
  return apart;
}

function byStart(a: KeyRange, b: KeyRange): number {
  if (a.from === b.from) return Number(a.fromOpen) - Number(b.fromOpen);
  return a.from === null || (b.from !== null && isBefore(a.from, b.from)) ? -1 : 1;
}

function reachesBeyond(range: KeyRange, { to, toOpen }: KeyRange): boolean {
  if (to === null || range.to === null) return to !== null;
  return isBefore(to, range.to) || (to === range.to && toOpen && !range.toOpen);
}
