import { toMysqlConfig } from '../../../scenario/comparison/counterpart.ts';
import { mysqlInterventions } from '../../../scenario/comparison/mirrored.ts';
import { createWorld } from '../../../scenario/open.ts';
import { DEFAULT_RUN } from '../../../scenario/presets.ts';
import type { Run } from '../../../scenario/run.ts';
import type { ClusterConfig } from '../../../sim/aurora/settings/config.ts';
import { INITIAL_WRITER_ID } from '../../../sim/aurora/volume/topology.ts';
import {
  DEFAULT_KEYS,
  DEFAULT_VOLUME,
  orderItemName,
  type VolumeSpec,
} from '../../../sim/database/volume.ts';
import { Kernel } from '../../../sim/engine/kernel/kernel.ts';
import { type Micros, millis, seconds } from '../../../sim/engine/time.ts';
import { createBaselineModel } from '../../../sim/mysql/baseline.ts';
import type { BaselineKernel } from '../../../sim/mysql/view.ts';

/** Transactions a second until the crash, each changing one row: few enough for both systems to keep up. */
export const WRITES_PER_SECOND = 400;
const DOWNTIME_US = millis(10);
/** A recovery that takes longer is a fault. */
const RECOVERY_TIMEOUT_US = seconds(10);

/** A writer that dies under load, and starts again with an empty cache. */
export interface CrashSetup {
  readonly groups: number;
  readonly hostsPerZone: number;
  /** Asked for until then. */
  readonly transactions: number;
  readonly seed: number;
}

/** From when the instance runs again until it is open. */
export interface RecoveryMeasurement {
  readonly tookUs: Micros;
  /** Log records that it replayed. */
  readonly records: number;
  /** Pages that it read. */
  readonly pages: number;
}

const crashTimeUs = ({ transactions }: CrashSetup): Micros =>
  Math.round(seconds(transactions) / WRITES_PER_SECOND);

/** As many as fill a leaf of a new volume, whose pages go to the groups in turn. */
const ROWS_PER_GROUP = 6;

/** The usual table, long enough to reach into every group: an empty group has no undo to read, and would flatter. */
function volumeSpanningGroups(groups: number): VolumeSpec {
  const { first, step, count } = DEFAULT_KEYS;
  const length = Math.max(count, ROWS_PER_GROUP * groups);
  const rows = Array.from({ length }, (_, i) => [first + i * step, orderItemName(i)]);
  return {
    databases: DEFAULT_VOLUME.databases.map(({ name, tables }) => ({
      name,
      tables: tables.map(({ create }) => ({ create, rows })),
    })),
  };
}

function createCrashRun(crash: CrashSetup): Run {
  const { scenario } = DEFAULT_RUN;
  const { groups, hostsPerZone, seed } = crash;
  const config: ClusterConfig = {
    ...scenario.config,
    groups,
    maxGroups: groups,
    hostsPerZone,
    volume: volumeSpanningGroups(groups),
    replicas: 0,
    connections: 16,
    // All that the load touches: a full cache would force a checkpoint upon MySQL.
    cachePages: 256,
    workload: {
      on: true,
      perSecond: WRITES_PER_SECOND,
      readPermille: 0,
      skewPermille: 0,
      statementsPerTransaction: 1,
    },
  };
  const timeUs = crashTimeUs(crash);
  return {
    scenario: { ...scenario, config },
    seed,
    interventions: [
      { at: { timeUs, n: 0 }, act: { op: 'crash', target: INITIAL_WRITER_ID } },
      {
        at: { timeUs: timeUs + DOWNTIME_US, n: 0 },
        act: { op: 'restore', target: INITIAL_WRITER_ID },
      },
    ],
  };
}

export function measureAuroraRecovery(crash: CrashSetup): RecoveryMeasurement {
  const world = createWorld(createCrashRun(crash));
  const fromUs = crashTimeUs(crash);
  const pages = new Set<number>();
  for (
    let event = world.step();
    event && event.timeUs < fromUs + RECOVERY_TIMEOUT_US;
    event = world.step()
  ) {
    if (event.timeUs <= fromUs) continue;
    for (const { message } of event.sent) if (message.type === 'READ_PAGE') pages.add(message.page);
    const opened = event.notes.find((note) => note.type === 'volume-opened');
    if (opened) return { tookUs: opened.tookUs, records: 0, pages: pages.size };
  }
  throw new Error(`Aurora did not open again after ${JSON.stringify(crash)}`);
}

/** MySQL has room for all of the log, and its last checkpoint is where the run begins. */
export function measureMysqlRecovery(crash: CrashSetup): RecoveryMeasurement {
  const run = createCrashRun(crash);
  const untilUs = crashTimeUs(crash) + RECOVERY_TIMEOUT_US;
  const model = createBaselineModel({
    ...toMysqlConfig(run.scenario.config),
    logCapacity: 100 * crash.transactions,
    flushEveryUs: untilUs,
  });
  const world: BaselineKernel = new Kernel(model, run.seed, mysqlInterventions(run));
  for (let event = world.step(); event && event.timeUs < untilUs; event = world.step()) {
    const opened = event.notes.find((note) => note.type === 'recovered');
    if (opened) return { tookUs: opened.tookUs, records: opened.records, pages: opened.pages };
  }
  throw new Error(`MySQL did not open again after ${JSON.stringify(crash)}`);
}
