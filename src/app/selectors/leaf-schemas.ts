import { latestPages } from '../../analysis/requests/row/latest-page.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { World } from '../../sim/aurora/view/view-actors.ts';
import type { PageNo } from '../../sim/database/ids.ts';
import { CATALOG_PAGE } from '../../sim/database/pages/layout.ts';
import { catalogBodyOf, type LeafBody } from '../../sim/database/pages/page.ts';
import type { GetPage } from '../../sim/database/reads/read-view.ts';
import { schemaVersionOf } from '../../sim/database/statements/schema.ts';
import type { Table } from '../../sim/database/statements/table.ts';

/**
 * The schema version of a B-tree leaf page, which can lag behind its table's after an ALTER TABLE.
 */
export interface LeafSchemaVersion {
  readonly page: PageNo;
  readonly table: Table;
  readonly version: number;
  /**
   * The columns that the page does not store yet. Their values are filled in when rows are read.
   */
  readonly missingColumns: readonly string[];
}

/**
 * Returns the schema version of every leaf page in every altered table. Pages come from the
 * writer's buffer cache, or else from storage.
 */
export function leafSchemaVersions(view: ClusterView, kernel: World): readonly LeafSchemaVersion[] {
  const getPage = latestPages(view, kernel);
  const catalog = getPage(CATALOG_PAGE);
  if (catalog === undefined) return [];
  const tables = catalogBodyOf(catalog).databases.flatMap((database) => database.tables);
  return tables.flatMap((table) => (table.schema ? tableLeafVersions(table, getPage) : []));
}

function tableLeafVersions(table: Table, getPage: GetPage): readonly LeafSchemaVersion[] {
  const leaves: LeafSchemaVersion[] = [];
  // The set visits each page only once, because pages from lagging segments may not form a valid
  // tree.
  const pages = new Set([table.root]);
  for (const page of pages) {
    const body = getPage(page)?.body;
    if (body?.kind === 'branch') for (const child of body.children) pages.add(child.page);
    if (body?.kind === 'leaf')
      leaves.push({
        page,
        table,
        version: schemaVersionOf(body.schema),
        missingColumns: missingColumnsOf(body, table),
      });
  }
  return leaves;
}

const missingColumnsOf = ({ schema }: LeafBody, { columns }: Table): readonly string[] =>
  columns
    .slice(schema?.fill.length)
    .flatMap(({ name, since }) => (since === undefined ? [] : name));
