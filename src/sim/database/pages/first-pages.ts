/** A compact form of a volume's initial pages, without the rows. `npm run regenerate` generates its files. */
import type { Lsn, PageNo, Row } from '../ids.ts';
import { CATALOG_PAGE, spaceMapPageOf, undoPageOf, type VolumeLayout } from './layout.ts';
import { EMPTY_UNDO_BODY, type Page, type PageBody } from './page.ts';

/** A page of a B+tree, with its children or, for a leaf, its number of rows. */
export type PrebuiltTree = readonly [no: PageNo, content: number | readonly PrebuiltTree[]];

export interface PrebuiltPages {
  readonly layout: VolumeLayout;
  readonly catalog: PageBody;
  /** The bitmap of each protection group's used pages, and its number of undo pages. */
  readonly groups: readonly (readonly [used: number, undoPages: number])[];
  /** The tables, in the order of their rows. */
  readonly trees: readonly PrebuiltTree[];
}

/** Fills the leaves with `rows`, and returns all pages in the order of their numbers. */
export function loadPrebuiltPages(
  { layout, catalog, groups, trees }: PrebuiltPages,
  lsn: Lsn,
  rows: readonly Row[],
): readonly Page[] {
  const pages: Page[] = [];
  const add = (no: PageNo, body: PageBody) => pages.push({ no, lsn, body });
  let nextRow = 0;
  /** Returns the level of the tree's root. Only the leftmost pages have no lower bound. */
  const addTree = ([no, content]: PrebuiltTree, isLeftmost: boolean): number => {
    if (typeof content === 'number') {
      add(no, { kind: 'leaf', rows: rows.slice(nextRow, nextRow + content) });
      nextRow += content;
      return 0;
    }
    let level = 0;
    const children = content.map((child, k) => {
      const from = isLeftmost && k === 0 ? null : (rows[nextRow]?.key ?? null);
      level = addTree(child, from === null) + 1;
      return { from, page: child[0] };
    });
    add(no, { kind: 'branch', level, children });
    return level;
  };
  add(CATALOG_PAGE, catalog);
  for (const tree of trees) addTree(tree, true);
  groups.forEach(([used, undoPages], group) => {
    add(spaceMapPageOf(layout, group), { kind: 'space', used });
    for (let k = 0; k < undoPages; k++) add(undoPageOf(layout, group, k), EMPTY_UNDO_BODY);
  });
  return pages.sort((a, b) => a.no - b.no);
}
