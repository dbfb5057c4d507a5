import type { DisplayOptions } from '../../../graphics/scene/drawing/display-options.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';

type FollowedRead = DisplayOptions['followedRead'];

/**
 * Returns the pending page read if there is exactly one, so that the picture can dim everything
 * outside its path. Returns null while redo records or acks are in flight, because writes take
 * priority.
 */
export function findSolePendingRead({ instances, flights }: ClusterView): FollowedRead {
  if (flights.some(({ kind }) => kind === 'redo' || kind === 'ack')) return null;
  let only: FollowedRead = null;
  for (const { id, pendingReads } of instances)
    for (const { page } of pendingReads) {
      if (only !== null && (only.instance !== id || only.page !== page)) return null;
      only = { instance: id, page };
    }
  return only;
}

/**
 * Returns `before` if both arguments describe the same read, so that frames can be compared by
 * reference.
 */
export function reuseIfSameRead(before: FollowedRead, now: FollowedRead): FollowedRead {
  return before?.instance === now?.instance && before?.page === now?.page ? before : now;
}
