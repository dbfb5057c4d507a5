import { CATALOG_PAGE } from '../../database/pages/layout.ts';
import { catalogBodyOf } from '../../database/pages/page.ts';
import { peekPage } from '../../database/pages/page-cache.ts';
import { findColumnIndex, findTable } from '../../database/reads/catalog-lookup.ts';
import { workloadTables } from '../../database/workload.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Writer } from '../writer/writer.ts';
import type { InstanceView } from './view.ts';
import { getLoadGenerator, type World } from './view-actors.ts';

export function readShareOf(world: World, id: ActorId): Pick<InstanceView, 'readShare'> {
  const { workload, source, routing, writer } = getLoadGenerator(world);
  const { targets, counts } = routing;
  const reads = counts[(targets.length > 0 ? targets : [writer]).indexOf(id)];
  const sendsReads = workload.on && workload.readPermille > 0 && source === 'sql';
  if (reads === undefined || !sendsReads) return {};
  return { readShare: { reads, total: counts.reduce((sum, count) => sum + count) } };
}

/** Returns the error that the workload's writes get, if none of its tables can take one. */
export function findWorkloadProblem(world: World, { db }: Writer): string | undefined {
  const { workload, source } = getLoadGenerator(world);
  // Every statement reads the catalog, so it stays in the cache from the first one on.
  const page = peekPage(db.cache, CATALOG_PAGE);
  if (!page || !workload.on || source === 'records' || workload.readPermille === 1_000) return;
  let problem: string | undefined;
  for (const name of workloadTables(workload)) {
    const table = findTable(catalogBodyOf(page), name, null);
    const column = table.ok ? findColumnIndex(table.value, 'item') : table;
    if (column.ok) return;
    problem ??= column.problem;
  }
  return problem;
}
