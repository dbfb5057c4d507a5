import { latestPages } from '../../analysis/history/row/latest-page.ts';
import { getCurrentWriter } from '../../sim/aurora/view/view-actors.ts';
import type { SessionId } from '../../sim/database/ids.ts';
import { CATALOG_PAGE } from '../../sim/database/pages/layout.ts';
import { catalogBodyOf, type Page } from '../../sim/database/pages/page.ts';
import {
  type ExplainScan,
  startExplainScan,
  stepExplainScan,
  type VisitedPage,
} from '../../sim/database/reads/explain.ts';
import { get } from '../../sim/database/sorted-map.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { RunPlayer } from '../run/run-player.ts';

/**
 * Returns the pages that EXPLAIN would list for a SELECT or UPDATE, and no pages for other
 * statements. It inspects the simulation state directly, so the run is not affected.
 */
export function listPagesVisited(
  player: Pick<RunPlayer, 'view' | 'inspect'>,
  session: SessionId,
  statement: Statement,
): readonly VisitedPage[] {
  if (statement.kind !== 'select' && statement.kind !== 'update') return [];
  return player.inspect((world) => {
    const { sessions } = getCurrentWriter(world).context.db;
    const getPage = latestPages(player.view(), world);
    const catalog = getPage(CATALOG_PAGE);
    if (!catalog) return [];
    const started = startExplainScan(
      { kind: 'explain', of: statement },
      catalogBodyOf(catalog),
      get(sessions, session)?.database ?? null,
    );
    return started.ok ? runExplainScan(started.value, getPage) : [];
  });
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
