import { reconstructLatestPage } from '../../lessons/questions/latest-page.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { getCurrentWriter, type World } from '../../sim/aurora/view/view-actors.ts';
import type { PageNo } from '../../sim/database/ids.ts';
import { CATALOG_PAGE } from '../../sim/database/pages/layout.ts';
import { catalogBodyOf, type LeafBody } from '../../sim/database/pages/page.ts';
import { peekPage } from '../../sim/database/pages/page-cache.ts';
import type { GetPage } from '../../sim/database/reads/read-view.ts';
import { schemaVersionOf } from '../../sim/database/statements/schema.ts';
import type { Table } from '../../sim/database/statements/table.ts';

/** How far a leaf has followed its table's ALTERs. */
export interface LeafSchemaVersion {
  readonly page: PageNo;
  readonly table: Table;
  readonly version: number;
  /** Columns that its rows get only as they are read. */
  readonly missingColumns: readonly string[];
}

/** The leaves of all tables that were ever altered, as the writer has them, or else storage. */
export function leafSchemaVersions(view: ClusterView, kernel: World): readonly LeafSchemaVersion[] {
  const { cache } = getCurrentWriter(kernel).context.db;
  const getPage: GetPage = (pageNo) =>
    peekPage(cache, pageNo) ?? reconstructLatestPage({ view }, kernel, pageNo);
  const catalog = getPage(CATALOG_PAGE);
  if (catalog === undefined) return [];
  const tables = catalogBodyOf(catalog).databases.flatMap((database) => database.tables);
  return tables.flatMap((table) => (table.schema ? tableLeafVersions(table, getPage) : []));
}

function tableLeafVersions(table: Table, getPage: GetPage): readonly LeafSchemaVersion[] {
  const leaves: LeafSchemaVersion[] = [];
  // Each page once: copies that are behind may not make a tree together.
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
