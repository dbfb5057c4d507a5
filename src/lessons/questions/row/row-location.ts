import type { GroupView, SegmentView } from '../../../sim/aurora/view/view.ts';
import { getCurrentWriter } from '../../../sim/aurora/view/view-actors.ts';
import { CATALOG_PAGE } from '../../../sim/database/pages/layout.ts';
import { catalogBodyOf, type Page } from '../../../sim/database/pages/page.ts';
import { peekPage } from '../../../sim/database/pages/page-cache.ts';
import { descendToLeaf, findRowInLeaf, type LeafPage } from '../../../sim/database/reads/tree.ts';
import { findHostView, isDownOrDestroyed } from '../../../status/components/nodes.ts';
import { groupOfPage, reconstructLatestPage } from '../latest-page.ts';
import type { QuestionMoment } from '../question.ts';

/** The leaf page and protection group that hold a row. */
export interface InsertedRowLocation {
  readonly key: number;
  readonly leaf: LeafPage;
  readonly group: GroupView;
  /** The segments on running nodes that have every redo record of the page. */
  readonly holders: readonly SegmentView[];
}

/** Returns the primary key of the user's most recent INSERT, or null if there has been none. */
function lastInsertedKey({ run, view }: QuestionMoment): number | null {
  const keys = run.interventions.flatMap(({ at, act }) => {
    if (at.timeUs > view.timeUs || act.op !== 'sql') return [];
    const [statement] = act.statements;
    const key = statement?.kind === 'insert' ? statement.rows[0]?.[0] : null;
    return typeof key === 'number' ? [key] : [];
  });
  return keys.at(-1) ?? null;
}

/**
 * Finds the most recently inserted row by searching the B+tree as the writer sees it. Returns null
 * until the row is on a page.
 */
export function locateLastInsertedRow(moment: QuestionMoment): InsertedRowLocation | null {
  const key = lastInsertedKey(moment);
  if (key === null) return null;
  return moment.inspect((world) => {
    const { cache } = getCurrentWriter(world).context.db;
    const getPage = (no: number): Page | undefined =>
      peekPage(cache, no) ?? reconstructLatestPage(moment, world, no);
    const catalog = getPage(CATALOG_PAGE);
    const root = catalog && catalogBodyOf(catalog).databases[0]?.tables[0]?.root;
    const path = root === undefined ? null : descendToLeaf(getPage, root, key);
    if (path?.kind !== 'path' || !findRowInLeaf(path.leaf, key)) return null;
    const { leaf } = path;
    const group = groupOfPage(moment, leaf.no);
    if (!group) return null;
    const holders = group.segments.filter(({ scl, host }) => {
      const node = findHostView(moment.view, host);
      return scl >= leaf.lsn && node !== undefined && !isDownOrDestroyed(node);
    });
    return { key, leaf, group, holders };
  });
}
