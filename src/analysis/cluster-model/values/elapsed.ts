import { isDownOrDestroyed } from '../../../status/components/nodes.ts';
import type { Context } from '../context.ts';
import type { ClusterModel } from '../model.ts';

type Elapsed = NonNullable<ClusterModel['elapsed']> | null;

const SINCE_FAILURE = 'since the writer failed';

/** A step of 2 ms and one of 7 s take equally long on screen, so a stopwatch tells them apart. */
export function deriveElapsed(context: Context): Elapsed {
  const { write, isFollowingWrite, hides } = context;
  if (hides('elapsed time')) return null;
  if (write && isFollowingWrite) {
    const failure = write.steps.findLast(({ kind }) => kind === 'writer-down');
    return failure
      ? { fromUs: failure.at.timeUs, since: SINCE_FAILURE }
      : { fromUs: write.sinceUs, since: `since the ${write.statement.kind.toUpperCase()}` };
  }
  return failoverElapsed(context);
}

function failoverElapsed({ view, writer, history, options }: Context): Elapsed {
  const { failover } = view.control;
  if (options.stopwatch && failover?.phase === 'reconnecting') return options.stopwatch;
  // The control plane starts a failover only seconds after the crash.
  const lostId = failover?.from ?? (writer && isDownOrDestroyed(writer) && writer.id);
  const crashedUs = lostId ? history().crashedUs.get(lostId) : undefined;
  if (crashedUs !== undefined) return { fromUs: crashedUs, since: SINCE_FAILURE };
  if (options.stopwatch) return options.stopwatch;
  // The new writer's own writes push the crash out of the history, and the time must not jump back.
  if (!failover || failover.phase === 'reconnecting') return null;
  return { fromUs: failover.sinceUs, since: 'into the failover' };
}
