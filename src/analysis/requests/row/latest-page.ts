import { materializePage } from '../../../sim/aurora/storage/rebuild-page.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { getCurrentWriter, getSegment, type World } from '../../../sim/aurora/view/view-actors.ts';
import type { PageNo } from '../../../sim/database/ids.ts';
import type { Page } from '../../../sim/database/pages/page.ts';
import { peekPage } from '../../../sim/database/pages/page-cache.ts';

export interface Inspectable {
  readonly view: ClusterView;
  /** Calls `read` with the simulation's state. The view leaves out pages' contents. */
  inspect<T>(read: (world: World) => T): T;
}

/** Returns the protection group whose page range contains page `no`. */
export const groupOfPage = ({ view }: { readonly view: ClusterView }, no: PageNo) =>
  view.groups.find(({ firstPage, lastPage }) => no >= firstPage && no <= lastPage);

/** Reconstructs page `no` on the full segment with the highest SCL that has it intact, if any. */
export function reconstructLatestPage(
  moment: { readonly view: ClusterView },
  world: World,
  no: PageNo,
): Page | undefined {
  const full = groupOfPage(moment, no)?.segments.filter(({ kind }) => kind === 'full') ?? [];
  for (const { id, scl } of full.sort((a, b) => b.scl - a.scl)) {
    const segment = getSegment(world, id).context;
    const page = materializePage(segment, no - segment.firstPage, scl);
    if (page) return page;
  }
  return undefined;
}

/** Returns a function that reads a page from the writer's buffer cache, or else from storage. */
export function latestPages(view: ClusterView, world: World): (no: PageNo) => Page | undefined {
  const { cache } = getCurrentWriter(world).context.db;
  return (no) => peekPage(cache, no) ?? reconstructLatestPage({ view }, world, no);
}
