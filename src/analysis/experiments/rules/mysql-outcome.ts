import { toMysqlConfig } from '../../../scenario/comparison/counterpart.ts';
import { mysqlInterventions } from '../../../scenario/comparison/mirrored.ts';
import type { Run } from '../../../scenario/run.ts';
import { Kernel } from '../../../sim/engine/kernel/kernel.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { createBaselineModel } from '../../../sim/mysql/baseline.ts';
import type { BaselineEvent } from '../../../sim/mysql/baseline-event.ts';
import type { MysqlInstance } from '../../../sim/mysql/server/mysql.ts';
import {
  INSTANCE_IDS,
  MIRROR_IDS,
  VOLUME_IDS,
  ZONES,
  type Zone,
} from '../../../sim/mysql/topology.ts';
import type { BaselineKernel } from '../../../sim/mysql/view.ts';
import { type CommitLatency, commitDeadlineUs, type RunOutcome, UptimeTracker } from './outcome.ts';

/**
 * Like `measureAuroraOutcome`, but for mirrored MySQL. That model never destroys a volume, so no
 * commit is ever lost.
 */
export function measureMysqlOutcome(run: Run, untilUs: Micros): RunOutcome {
  const model = createBaselineModel(toMysqlConfig(run.scenario.config));
  const world: BaselineKernel = new Kernel(model, run.seed, mysqlInterventions(run));
  const commits: CommitLatency[] = [];
  const writable = new UptimeTracker(untilUs);
  const readable = new UptimeTracker(untilUs);
  while (shouldContinue(world, untilUs)) {
    const event = world.step();
    if (event === null) break;
    const { writes, reads } = mysqlAvailability(world);
    writable.set(writes, event.timeUs);
    readable.set(reads, event.timeUs);
    commits.push(...returnedCommits(event).filter(({ queuedUs }) => queuedUs <= untilUs));
  }
  const pending = pendingCommitTimes(world, untilUs).map((queuedUs) => ({
    queuedUs,
    waitedUs: null,
  }));
  return {
    commits: [...commits, ...pending],
    writableUs: writable.totalUs(),
    firstOutageUs: writable.firstOutageUs,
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

const activeInstances = (world: BaselineKernel): readonly (readonly [Zone, MysqlInstance])[] =>
  ZONES.flatMap((zone) => {
    const actor = world.actor(INSTANCE_IDS[zone]);
    const mysql = actor?.context as MysqlInstance | undefined;
    return actor?.snapshot.value === 'open' && mysql ? [[zone, mysql] as const] : [];
  });

/** Returns the queue times of the pending commits that were queued by `untilUs`. */
const pendingCommitTimes = (world: BaselineKernel, untilUs: Micros): readonly Micros[] =>
  activeInstances(world).flatMap(([, { commits, group }]) =>
    [...commits, ...(group?.commits ?? [])]
      .map(({ sinceUs }) => sinceUs)
      .filter((sinceUs) => sinceUs <= untilUs),
  );

/**
 * Returns whether MySQL can write and read. A write needs the active zone's volume and its mirror.
 * While the standby is in sync, it also needs the standby instance and both of its volumes.
 */
function mysqlAvailability(world: BaselineKernel): {
  readonly writes: boolean;
  readonly reads: boolean;
} {
  const isUp = (id: string): boolean => world.actor(id)?.snapshot.value !== 'down';
  const hasBothVolumes = (zone: Zone): boolean => isUp(VOLUME_IDS[zone]) && isUp(MIRROR_IDS[zone]);
  const [active] = activeInstances(world);
  // No actor exists before the first event, and the system counts as available then.
  if (active === undefined) {
    const isBeforeStart = world.actor(INSTANCE_IDS.A) === undefined;
    return { writes: isBeforeStart, reads: isBeforeStart };
  }
  const [zone, { standby }] = active;
  const other = zone === 'A' ? 'B' : 'A';
  const isStandbyOk = standby !== 'in sync' || (isUp(INSTANCE_IDS[other]) && hasBothVolumes(other));
  return { writes: hasBothVolumes(zone) && isStandbyOk, reads: isUp(VOLUME_IDS[zone]) };
}
