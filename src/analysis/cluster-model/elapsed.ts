import type { Context } from './context.ts';
import type { ClusterModel } from './model.ts';

/** A step of 2 ms and one of 7 s take equally long on screen, so a stopwatch tells them apart. */
export function deriveElapsed(context: Context): NonNullable<ClusterModel['elapsed']> | null {
  const { view, write, isFollowingWrite, hides } = context;
  if (hides('elapsed time')) return null;
  if (write && isFollowingWrite) {
    const failure = write.steps.findLast(({ kind }) => kind === 'writer-down');
    return failure
      ? { fromUs: failure.at.timeUs, since: 'since the writer failed' }
      : { fromUs: write.sinceUs, since: `since the ${write.statement.kind.toUpperCase()}` };
  }
  const { failover } = view.control;
  return failover && { fromUs: failover.sinceUs, since: 'into the failover' };
}
