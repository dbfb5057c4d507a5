import { toMysqlConfig } from '../../../scenario/comparison/counterpart.ts';
import { mysqlInterventions } from '../../../scenario/comparison/mirrored.ts';
import type { Run } from '../../../scenario/run.ts';
import { Kernel } from '../../../sim/engine/kernel/kernel.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { createBaselineModel } from '../../../sim/mysql/baseline.ts';
import type { BaselineEvent } from '../../../sim/mysql/baseline-happening.ts';
import {
  INSTANCE_IDS,
  MIRROR_IDS,
  VOLUME_IDS,
  ZONES,
  type Zone,
} from '../../../sim/mysql/places.ts';
import type { MysqlInstance } from '../../../sim/mysql/server/mysql.ts';
import type { BaselineKernel } from '../../../sim/mysql/view.ts';
import { type CommitWait, commitDeadlineUs, type RuleOutcome, Stopwatch } from './outcome.ts';

/** The same run on MySQL and mirrored volumes. Nothing there is ever lost for good, so no write is. */
export function mysqlOutcome(run: Run, untilUs: Micros): RuleOutcome {
  const model = createBaselineModel(toMysqlConfig(run.scenario.config));
  const world: BaselineKernel = new Kernel(model, run.seed, mysqlInterventions(run));
  const commits: CommitWait[] = [];
  const writable = new Stopwatch(untilUs);
  const readable = new Stopwatch(untilUs);
  while (goesOn(world, untilUs)) {
    const event = world.step();
    if (event === null) break;
    const { writes, reads } = possibleIn(world);
    writable.set(writes, event.timeUs);
    readable.set(reads, event.timeUs);
    commits.push(...returnedCommits(event).filter(({ queuedUs }) => queuedUs <= untilUs));
  }
  const open = waitingIn(world, untilUs).map((queuedUs) => ({ queuedUs, waitedUs: null }));
  return {
    commits: [...commits, ...open],
    writableUs: writable.total(),
    stoppedUs: writable.stoppedUs,
    readableUs: readable.total(),
    lost: 0,
  };
}

function goesOn(world: BaselineKernel, untilUs: Micros): boolean {
  const nextUs = world.nextUs() ?? Number.POSITIVE_INFINITY;
  if (nextUs <= untilUs) return true;
  return nextUs <= commitDeadlineUs(untilUs) && waitingIn(world, untilUs).length > 0;
}

const returnedCommits = ({ timeUs, notes }: BaselineEvent): readonly CommitWait[] =>
  notes.flatMap((note) =>
    note.type === 'commit-returned'
      ? [{ queuedUs: timeUs - note.waitedUs, waitedUs: note.waitedUs }]
      : [],
  );

const activeIn = (world: BaselineKernel): readonly (readonly [Zone, MysqlInstance])[] =>
  ZONES.flatMap((zone) => {
    const actor = world.actor(INSTANCE_IDS[zone]);
    const mysql = actor?.context as MysqlInstance | undefined;
    return actor?.snapshot.value === 'open' && mysql ? [[zone, mysql] as const] : [];
  });

/** Since when those wait who asked within the stretch. */
const waitingIn = (world: BaselineKernel, untilUs: Micros): readonly Micros[] =>
  activeIn(world).flatMap(([, { commits, group }]) =>
    [...commits, ...(group?.commits ?? [])]
      .map(({ sinceUs }) => sinceUs)
      .filter((sinceUs) => sinceUs <= untilUs),
  );

/** A write needs both volumes of the active zone and, unless the standby was given up, all of the other one. */
function possibleIn(world: BaselineKernel): { readonly writes: boolean; readonly reads: boolean } {
  const isUp = (id: string): boolean => world.actor(id)?.snapshot.value !== 'down';
  const hasBothVolumes = (zone: Zone): boolean => isUp(VOLUME_IDS[zone]) && isUp(MIRROR_IDS[zone]);
  const [active] = activeIn(world);
  // Before the first event nobody has been heard of, and all is well.
  if (active === undefined) {
    const isNew = world.actor(INSTANCE_IDS.A) === undefined;
    return { writes: isNew, reads: isNew };
  }
  const [zone, { standby }] = active;
  const other = zone === 'A' ? 'B' : 'A';
  const isAlone = standby !== 'in sync' || (isUp(INSTANCE_IDS[other]) && hasBothVolumes(other));
  return { writes: hasBothVolumes(zone) && isAlone, reads: isUp(VOLUME_IDS[zone]) };
}
