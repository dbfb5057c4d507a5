import {
  findMysqlShortcut,
  type MysqlShortcut,
} from '../../analysis/requests/cost/mysql-shortcut.ts';
import { latestPages } from '../../analysis/requests/row/latest-page.ts';
import type { SqlAct } from '../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { getCurrentWriter, type World } from '../../sim/aurora/view/view-actors.ts';
import { CATALOG_PAGE } from '../../sim/database/pages/layout.ts';
import { catalogBodyOf, type Page } from '../../sim/database/pages/page.ts';
import { findTable } from '../../sim/database/reads/catalog-lookup.ts';
import {
  type ExplainScan,
  startExplainScan,
  stepExplainScan,
  type VisitedPage,
} from '../../sim/database/reads/explain.ts';
import { get } from '../../sim/database/sorted-map.ts';

interface Explanation {
  /** The pages that EXPLAIN would list for a single SELECT or UPDATE. Other submissions have none. */
  readonly pages: readonly VisitedPage[];
  readonly mysqlShortcuts?: readonly MysqlShortcut[];
}

/** Says how a submission finds its rows. It only inspects the state, so the run is not affected. */
export function explainSubmission(world: World, { session, statements }: SqlAct): Explanation {
  const scans = statements.filter((each) => each.kind === 'select' || each.kind === 'update');
  const [first] = scans;
  if (!first) return { pages: [] };
  const getPage = latestPages(buildClusterView(world), world);
  const catalogPage = getPage(CATALOG_PAGE);
  if (!catalogPage) return { pages: [] };
  const catalog = catalogBodyOf(catalogPage);
  const database = get(getCurrentWriter(world).context.db.sessions, session)?.database ?? null;
  const mysqlShortcuts = scans.flatMap((each) => {
    const table = findTable(catalog, each.table, database);
    return (table.ok && each.kind === 'select' && findMysqlShortcut(table.value, each)) || [];
  });
  const started = startExplainScan({ kind: 'explain', of: first }, catalog, database);
  const pages = started.ok && statements.length === 1 ? runExplainScan(started.value, getPage) : [];
  return { pages, mysqlShortcuts };
}

function runExplainScan(
  initial: ExplainScan,
  getPage: (pageNo: number) => Page | undefined,
): readonly VisitedPage[] {
  let scan = initial;
  while (scan.rest !== null) {
    const next = stepExplainScan(scan, scan.rest, getPage);
    if (next.stop) return [];
    scan = next.scan;
  }
  return scan.pages;
}
