import { isKeyBefore, type Key, type Row } from '../ids.ts';
import type { ChildPointer } from '../pages/page.ts';
import type { GetPage, PageCorruption, PageMiss } from '../reads/read-view.ts';
import { descendToLeaf, type KeyRange, type TreePath } from '../reads/tree.ts';
import type { ScanPhase } from '../session.ts';
import type { Table } from '../statements/table.ts';

/** A position between two keys. An open cursor has already passed `key`. */
type Cursor = NonNullable<ScanPhase['cursor']>;

/** True if a scan from the cursor, in the given direction, will reach the key. */
export const isAhead = ({ key: at, isOpen }: Cursor, key: Key, descending: boolean): boolean =>
  key === at ? !isOpen : isKeyBefore(key, at) === descending;

interface LeafScan {
  readonly kind: 'rows';
  readonly path: TreePath;
  /** The leaf's rows from the cursor on, in scan order. */
  readonly rows: readonly Row[];
  /** Where the scan continues after this leaf, or null at the end of the table. */
  readonly next: Cursor | null;
}

/** Reads the leaf at the cursor. A null cursor starts at the end of the table where the scan begins. */
export function readLeafAt(
  getPage: GetPage,
  { root }: Table,
  cursor: Cursor | null,
  descending: boolean,
): LeafScan | PageMiss | PageCorruption {
  const isLeft = (key: Key) => cursor === null || isAhead(cursor, key, descending);
  let lowerBound: Key | null = null;
  const pickLastChildLeft = (children: readonly ChildPointer[]): number => {
    const at = children.findLastIndex(({ from }, i) => i === 0 || from === null || isLeft(from));
    if (at > 0) lowerBound = children[at]?.from ?? lowerBound;
    return at;
  };
  const path = descendToLeaf(
    getPage,
    root,
    cursor?.key ?? null,
    descending ? pickLastChildLeft : undefined,
  );
  if (path.kind !== 'path') return path;
  const rows = path.leaf.body.rows.filter(({ key }) => isLeft(key));
  const bound = descending ? lowerBound : path.upperBound;
  return {
    kind: 'rows',
    path,
    rows: descending ? rows.toReversed() : rows,
    next: bound === null ? null : { key: bound, isOpen: descending },
  };
}

/** Returns the cursor at which a scan in the given direction enters the range, if it has a bound there. */
export function startOf(
  { from, fromOpen, to, toOpen }: KeyRange,
  descending: boolean,
): Cursor | null {
  const key = descending ? to : from;
  return key === null ? null : { key, isOpen: descending ? toOpen : fromOpen };
}
