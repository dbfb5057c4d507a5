/** Finds rows by searching the B+trees as the writer sees them. */

import { groupOfPage, latestPages } from '../../../analysis/requests/row/latest-page.ts';
import type { GroupView } from '../../../sim/aurora/view/view.ts';
import { CATALOG_PAGE } from '../../../sim/database/pages/layout.ts';
import { catalogBodyOf } from '../../../sim/database/pages/page.ts';
import { descendToLeaf, findRowInLeaf, type LeafPage } from '../../../sim/database/reads/tree.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { pastInterventions } from '../../kit/observations.ts';
import type { QuestionMoment } from '../../kit/question.ts';

interface KeyLocation {
  readonly leaf: LeafPage;
  readonly group: GroupView;
}

interface RowKey {
  readonly database: string;
  readonly key: number;
}

interface RowWrite extends RowKey {
  readonly word: string;
}

export type WrittenRow = RowWrite & KeyLocation;

/** Searches the first table of a database, whether or not it has a row with this key. */
export const locateKey = (
  moment: QuestionMoment,
  database: string,
  key: number,
): KeyLocation | null =>
  moment.inspect((world) => {
    const getPage = latestPages(moment.view, world);
    const catalog = getPage(CATALOG_PAGE);
    const entry = catalog && catalogBodyOf(catalog).databases.find(({ name }) => name === database);
    const root = entry?.tables[0]?.root;
    const path = root === undefined ? null : descendToLeaf(getPage, root, key);
    if (path?.kind !== 'path') return null;
    const group = groupOfPage(moment, path.leaf.no);
    return group ? { leaf: path.leaf, group } : null;
  });

function keyAndValue(statement: Extract<Statement, { kind: 'insert' | 'update' }>) {
  if (statement.kind === 'insert') return statement.rows[0] ?? [];
  return [statement.where[0], statement.set[0]].map((each) =>
    each && 'value' in each ? each.value : null,
  );
}

/** Returns the user's inserts and updates so far, oldest first. */
const pastRowWrites = (moment: QuestionMoment): readonly RowWrite[] =>
  pastInterventions(moment).flatMap(({ act }) => {
    const statement = act.op === 'sql' ? act.statements[0] : undefined;
    if (statement?.kind !== 'insert' && statement?.kind !== 'update') return [];
    const [key, word] = keyAndValue(statement);
    const database =
      statement.table.database ?? moment.run.scenario.config.volume.databases[0]?.name;
    if (typeof key !== 'number' || database === undefined) return [];
    return { database, key, word: typeof word === 'string' ? word : '' };
  });

/** Returns null unless the row's page has the written word. */
function locateWrite(moment: QuestionMoment, write: RowWrite): WrittenRow | null {
  const found = locateKey(moment, write.database, write.key);
  if (!found || findRowInLeaf(found.leaf, write.key)?.values[1] !== write.word) return null;
  return { ...write, ...found };
}

export function locateLastWrittenRow(moment: QuestionMoment): WrittenRow | null {
  const write = pastRowWrites(moment).at(-1);
  return write ? locateWrite(moment, write) : null;
}

export const isSameRow = (a: RowKey, b: RowKey): boolean =>
  a.database === b.database && a.key === b.key;

/** Returns the written rows, oldest first. A write that a crash has discarded has none. */
export function writtenRows(moment: QuestionMoment): readonly WrittenRow[] {
  const writes = pastRowWrites(moment);
  return writes
    .filter((write) => write === writes.findLast((each) => isSameRow(each, write)))
    .flatMap((write) => locateWrite(moment, write) ?? []);
}
