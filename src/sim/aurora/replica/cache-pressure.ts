/**
 * Stands in for the other queries of a busy replica, which are not simulated. Their pages would push
 * a rarely read page out of the buffer cache. This is a modeling choice: Aurora has no such time limit.
 *
 * With several replicas, the writer's stream names the one that evicts. Storage then keeps
 * reconstructing the page for that replica, while the others answer from memory.
 */
import type { Page } from '../../database/pages/page.ts';
import { evictPage } from '../../database/pages/page-cache.ts';
import type { Effect } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import { evictedPageNotes } from '../access/page-fetch.ts';
import type { RedoStreamMessage } from '../messages/messages.ts';
import type { Replica } from './replica.ts';

/** Only leaves are evicted, because every query uses the pages above them. */
export function scheduleEviction(replica: Mutable<Replica>, page: Page, atUs: Micros): void {
  const { replicaEvictsAfterUs } = replica.settings;
  if (!replicaEvictsAfterUs || page.body.kind !== 'leaf') return;
  const others = replica.evictions.filter((each) => each.page !== page.no);
  replica.evictions = [...others, { page: page.no, dueUs: atUs + replicaEvictsAfterUs }];
}

/** Runs when redo arrives, so an idle cluster, or one without a writer, keeps its caches. */
export function evictDuePages(
  replica: Mutable<Replica>,
  { evictor }: RedoStreamMessage,
  atUs: Micros,
  effects: Effect[],
): void {
  const { id, cache, evictions, vdl } = replica;
  if (atUs < (evictions[0]?.dueUs ?? Infinity) || (evictor ?? id) !== id) return;
  const due = evictions.filter(({ dueUs }) => dueUs <= atUs);
  replica.evictions = evictions.slice(due.length);
  replica.cache = due.reduce((rest, { page }) => evictPage(rest, page), cache);
  effects.push(...evictedPageNotes(id, cache, replica.cache, vdl));
}
