import type { ClusterModel } from '../model.ts';
import type { ClusterOptions, ClusterSource } from '../options.ts';

/** A step of 2 ms and one of 7 s take equally long on screen, so a stopwatch times a followed write. */
export function deriveElapsed(
  { write }: ClusterSource,
  { follows, hide }: ClusterOptions,
): ClusterModel['elapsed'] {
  if (!write || follows !== 'write' || hide?.includes('elapsed time')) return null;
  const failure = write.steps.findLast(({ kind }) => kind === 'writer-down');
  return failure
    ? { fromUs: failure.at.timeUs, since: 'since the writer failed' }
    : { fromUs: write.sinceUs, since: `since the ${write.statement.kind.toUpperCase()}` };
}
