import { latestPages } from '../../analysis/history/row/latest-page.ts';
import type { SqlAct } from '../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../sim/aurora/view/cluster-view.ts';
import { getCurrentWriter, type World } from '../../sim/aurora/view/view-actors.ts';
import { CATALOG_PAGE } from '../../sim/database/pages/layout.ts';
import { catalogBodyOf, type Page } from '../../sim/database/pages/page.ts';
import {
  type ExplainScan,
  startExplainScan,
  stepExplainScan,
  type VisitedPage,
} from '../../sim/database/reads/explain.ts';
import { get } from '../../sim/database/sorted-map.ts';

/**
 * Returns the pages that EXPLAIN would list for a single SELECT or UPDATE, and no pages for other
 * submissions. It inspects the simulation state directly, so the run is not affected.
 */
export function listPagesVisited(
  world: World,
  { session, statements: [statement, other] }: SqlAct,
): readonly VisitedPage[] {
  if (other || (statement?.kind !== 'select' && statement?.kind !== 'update')) return [];
  const { sessions } = getCurrentWriter(world).context.db;
  const getPage = latestPages(buildClusterView(world), world);
  const catalog = getPage(CATALOG_PAGE);
  if (!catalog) return [];
  const started = startExplainScan(
    { kind: 'explain', of: statement },
    catalogBodyOf(catalog),
    get(sessions, session)?.database ?? null,
  );
  return started.ok ? runExplainScan(started.value, getPage) : [];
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
