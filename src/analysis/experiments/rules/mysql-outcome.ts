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

/** The same run on MySQL and mirrored volumes. Nothing there is ever lost for good, so no write is. */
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

/** Since when those wait who asked within the stretch. */
const pendingCommitTimes = (world: BaselineKernel, untilUs: Micros): readonly Micros[] =>
  activeInstances(world).flatMap(([, { commits, group }]) =>
    [...commits, ...(group?.commits ?? [])]
      .map(({ sinceUs }) => sinceUs)
      .filter((sinceUs) => sinceUs <= untilUs),
  );

/** A write needs both volumes of the active zone and, unless the standby was given up, all of the other one. */
function mysqlAvailability(world: BaselineKernel): {
  readonly writes: boolean;
  readonly reads: boolean;
} {
  const isUp = (id: string): boolean => world.actor(id)?.snapshot.value !== 'down';
  const hasBothVolumes = (zone: Zone): boolean => isUp(VOLUME_IDS[zone]) && isUp(MIRROR_IDS[zone]);
  const [active] = activeInstances(world);
  // Before the first event nobody has been heard of, and all is well.
  if (active === undefined) {
    const isBeforeStart = world.actor(INSTANCE_IDS.A) === undefined;
    return { writes: isBeforeStart, reads: isBeforeStart };
  }
  const [zone, { standby }] = active;
  const other = zone === 'A' ? 'B' : 'A';
  const isStandbyOk = standby !== 'in sync' || (isUp(INSTANCE_IDS[other]) && hasBothVolumes(other));
  return { writes: hasBothVolumes(zone) && isStandbyOk, reads: isUp(VOLUME_IDS[zone]) };
}
