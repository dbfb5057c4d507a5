/** Finds a row again after a write, because its page can split. */
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import { descendToLeaf } from '../../../sim/database/reads/tree.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { latestPages } from './latest-page.ts';
import { tableOf } from './locate-row.ts';
import type { RowAddress } from './row-value.ts';

/** Returns the page that now holds a key of the statement's table. */
export function findLeafOf(
  getPage: ReturnType<typeof latestPages>,
  statement: Statement,
  key: RowAddress['key'],
): RowAddress['page'] | null {
  const table = tableOf(getPage, statement);
  const path = table && descendToLeaf(getPage, table.root, key);
  return path?.kind === 'path' ? path.leaf.no : null;
}

export const findRowPage = (
  world: World,
  view: ClusterView,
  statement: Statement,
  key: RowAddress['key'],
) => findLeafOf(latestPages(view, world), statement, key);
