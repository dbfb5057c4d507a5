import { toLabMysqlConfig } from '../../../scenario/compare/counterpart.ts';
import { mysqlInterventions } from '../../../scenario/compare/mirrored.ts';
import type { Run } from '../../../scenario/run.ts';
import { Kernel } from '../../../sim/engine/kernel/kernel.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { createBaselineModel } from '../../../sim/mysql/baseline.ts';
import type { BaselineEvent } from '../../../sim/mysql/baseline-event.ts';
import { type BaselineKernel, buildBaselineView, openInstances } from '../../../sim/mysql/view.ts';
import { type CommitLatency, commitDeadlineUs, type RunOutcome, UptimeTracker } from './outcome.ts';

/**
 * Like `measureAuroraOutcome`, but for mirrored MySQL. That model never destroys a volume, so no
 * commit is ever lost.
 */
export function measureMysqlOutcome(run: Run, untilUs: Micros): RunOutcome {
  const model = createBaselineModel(toLabMysqlConfig(run.scenario.config));
  const world: BaselineKernel = new Kernel(model, run.seed, mysqlInterventions(run));
  const commits: CommitLatency[] = [];
  const writable = new UptimeTracker(untilUs);
  const readable = new UptimeTracker(untilUs);
  while (shouldContinue(world, untilUs)) {
    const event = world.step();
    if (event === null) break;
    const { isStopped, isReadable } = buildBaselineView(world);
    writable.set(!isStopped, event.timeUs);
    readable.set(isReadable, event.timeUs);
    commits.push(...returnedCommits(event).filter(({ queuedUs }) => queuedUs <= untilUs));
  }
  for (const queuedUs of pendingCommitTimes(world, untilUs))
    commits.push({ queuedUs, waitedUs: null });
  return {
    commits,
    writableUs: writable.totalUs(),
    firstOutageUs: writable.firstOutageUs,
    endsInOutage: writable.endsInOutage,
    // MySQL has no quorum, and a failover of its own.
    lacksOnlyWriter: false,
    readableUs: readable.totalUs(),
    lost: 0,
  };
}

function shouldContinue(world: BaselineKernel, untilUs: Micros): boolean {
  const nextUs = world.nextUs() ?? Number.POSITIVE_INFINITY;
  if (nextUs <= untilUs) return true;
  return nextUs <= commitDeadlineUs(untilUs) && pendingCommitTimes(world, untilUs).length > 0;
}

const returnedCommits = ({ timeUs, notes }: BaselineEvent): readonly CommitLatency[] =>
  notes.flatMap((note) =>
    note.type === 'commit-returned'
      ? [{ queuedUs: timeUs - note.waitedUs, waitedUs: note.waitedUs }]
      : [],
  );

const pendingCommitTimes = (world: BaselineKernel, untilUs: Micros): readonly Micros[] =>
  openInstances(world).flatMap(([, { commits, group }]) =>
    [...commits, ...(group?.commits ?? [])]
      .map(({ sinceUs }) => sinceUs)
      .filter((sinceUs) => sinceUs <= untilUs),
  );
