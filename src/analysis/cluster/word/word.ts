/** Finds the storage nodes that hold the reader's latest word, in a log or in a page. */

import { materializePage } from '../../../sim/aurora/storage/rebuild-page.ts';
import type { ClusterView, GroupView, SegmentView } from '../../../sim/aurora/view/view.ts';
import { getSegment, type World } from '../../../sim/aurora/view/view-actors.ts';
import type { PageNo } from '../../../sim/database/ids.ts';
import { CATALOG_PAGE } from '../../../sim/database/pages/layout.ts';
import type { Page } from '../../../sim/database/pages/page.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { findHostView } from '../../../status/components/nodes.ts';
import { groupOfPage, latestPages } from '../../requests/row/latest-page.ts';
import { findLeafOf } from '../../requests/row/locate-row.ts';
import { type RowChange, rowChangeOf } from '../../requests/row/row-change.ts';
import { valueInRow } from '../../requests/row/row-value.ts';
import { fateOf, isKept, isUnsettled, segmentsHolding } from '../../writes/write-fate.ts';
import { healthOf } from '../machine.ts';
import type { ClusterModel } from '../model.ts';
import type { ClusterOptions, ClusterSource } from '../options.ts';
import type { WordHolder, WordModel } from '../value-model.ts';
import { rowId, rowName } from '../values/request.ts';

/** ALTER TABLE can move the word to another column. */
function hasWord(page: Page | null, { key, table, after }: RowChange): boolean {
  const row = page?.body.kind === 'leaf' ? page.body.rows.find((each) => each.key === key) : null;
  return !!row?.values.some((_, column) => valueInRow(row, { column, table }) === after);
}

/**
 * Returns the page that has the word's row now, or null if the row no longer has the word. The pages
 * decide this, because statements such as DROP TABLE log no change of the row.
 */
function currentPage(
  world: World,
  view: ClusterView,
  statement: Statement,
  change: RowChange,
): PageNo | null {
  const latest = latestPages(view, world);
  let isReadable = true;
  const getPage = (no: PageNo): Page | undefined => {
    const page = latest(no);
    isReadable &&= page !== undefined;
    return page;
  };
  const no = findLeafOf(getPage, statement, change.key);
  const page = no === null ? undefined : getPage(no);
  if (!isReadable) return change.page;
  // A page that is older than the word's record says nothing about the word.
  if (((page ?? latest(CATALOG_PAGE))?.lsn ?? 0) < change.lsn) return change.page;
  return page && hasWord(page, change) ? page.no : null;
}

/** A page split can move the row to another protection group, which never had the word's record. */
const segmentsWithRow = (world: World, group: GroupView, no: PageNo, change: RowChange) =>
  group.segments.filter(({ id, kind, percent, scl }) => {
    if (kind === 'tail' || percent !== null) return false;
    const segment = getSegment(world, id).context;
    return hasWord(materializePage(segment, no - segment.firstPage, scl), change);
  });

function holderOf(view: ClusterView, { id, host, state, simulated }: SegmentView): WordHolder {
  const node = findHostView(view, host);
  const isDown = !node || healthOf(node) !== 'up' || state === 'down';
  return { node: host, segment: id, isDown: isDown || simulated === 'disk-failure' };
}

/** Returns undefined until the writer has logged a word. */
export function deriveWord(
  { view, writes, inspect }: ClusterSource,
  { follows }: ClusterOptions,
  { row }: ClusterModel,
): WordModel | undefined {
  const write = writes?.().word;
  const change = write && rowChangeOf(write);
  if (!write?.statement || !change || change.after === null) return undefined;
  const [statement, text] = [write.statement, change.after];
  const name = rowName(statement, change);
  return inspect((world) => {
    const fate = fateOf(write, world);
    const isStored = isKept(fate) || isUnsettled(fate);
    const page = isStored ? currentPage(world, view, statement, change) : null;
    const [group, first] = [page, null].map((no) => groupOfPage({ view }, no ?? change.page));
    if (!group) return undefined;
    const segments = () =>
      page === null || group === first
        ? segmentsHolding(write, view)
        : segmentsWithRow(world, group, page, change);
    return {
      text,
      rowName: name,
      rowId: rowId(change),
      group: group.id,
      fate,
      isKept: isKept(fate),
      isOverwritten: isStored && page === null,
      holders: page === null ? [] : segments().map((segment) => holderOf(view, segment)),
      isFollowed: !!follows && row?.name === name && row.page === (page ?? change.page),
    };
  });
}
