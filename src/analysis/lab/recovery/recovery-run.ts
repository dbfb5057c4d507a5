import { toMysqlConfig } from '../../../scenario/compare/counterpart.ts';
import { mysqlInterventions } from '../../../scenario/compare/mirrored.ts';
import { LIGHT_WORKLOAD } from '../../../scenario/demonstrations/base-config.ts';
import { createWorld } from '../../../scenario/open.ts';
import { DEFAULT_RUN } from '../../../scenario/presets.ts';
import type { Run } from '../../../scenario/run.ts';
import { interventionAt } from '../../../sim/aurora/script-builders.ts';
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
import { BYTES_PER_MB, redoBytesOf } from '../../../sim/mysql/config.ts';
import type { BaselineKernel } from '../../../sim/mysql/view.ts';

/**
 * The rate of single-row transactions before the crash. It is low enough for both systems to keep
 * up.
 */
export const WRITES_PER_SECOND = 400;
/** The real redo that one simulated record stands for. */
export const RECORD_MB = redoBytesOf(1, DEFAULT_RUN.scenario.config) / BYTES_PER_MB;
const DOWNTIME_US = millis(10);
/** A recovery that takes longer than this is treated as an error. */
const RECOVERY_TIMEOUT_US = seconds(1_000);

/**
 * The parameters of a run in which the writer crashes under load and restarts with an empty cache.
 */
export interface CrashSetup {
  readonly groups: number;
  readonly hostsPerZone: number;
  /** The number of transactions submitted before the crash. */
  readonly transactions: number;
  readonly seed: number;
}

/** Measurements of one recovery, from the instance's restart until the database is open. */
export interface RecoveryMeasurement {
  readonly tookUs: Micros;
  readonly records: number;
  readonly pages: number;
}

const crashTimeUs = ({ transactions }: CrashSetup): Micros =>
  Math.round(seconds(transactions) / WRITES_PER_SECOND);

/**
 * The number of rows that fill one leaf page of a new volume. Pages are assigned to groups
 * round-robin, so this many additional rows reach one more group.
 */
const ROWS_PER_GROUP = 6;

/**
 * Returns the default table with enough rows to reach every group. An empty group has no undo pages
 * to read, which would make recovery look faster than it is.
 */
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
    // Large enough for the whole working set, because a full cache would force MySQL to checkpoint.
    cachePages: 256,
    workload: { ...LIGHT_WORKLOAD, perSecond: WRITES_PER_SECOND, readPermille: 0, skewPermille: 0 },
  };
  const timeUs = crashTimeUs(crash);
  return {
    scenario: { ...scenario, config },
    seed,
    interventions: [
      interventionAt(timeUs, { op: 'crash', target: INITIAL_WRITER_ID }),
      interventionAt(timeUs + DOWNTIME_US, { op: 'restore', target: INITIAL_WRITER_ID }),
    ],
  };
}

export function measureAuroraRecovery(crash: CrashSetup): RecoveryMeasurement {
  const world = createWorld(createCrashRun(crash));
  const fromUs = crashTimeUs(crash);
  const pages = new Set<number>();
  for (const event of world.runUntil(fromUs + RECOVERY_TIMEOUT_US)) {
    if (event.timeUs <= fromUs) continue;
    for (const { message } of event.sent) if (message.type === 'READ_PAGE') pages.add(message.page);
    const opened = event.notes.find((note) => note.type === 'volume-opened');
    if (opened) return { tookUs: opened.tookUs, records: 0, pages: pages.size };
  }
  throw new Error(`Aurora did not reopen after ${JSON.stringify(crash)}`);
}

/**
 * Measures MySQL's recovery with checkpoints disabled and a log large enough for the whole run, so
 * that it replays every record.
 */
export function measureMysqlRecovery(crash: CrashSetup): RecoveryMeasurement {
  const run = createCrashRun(crash);
  const untilUs = crashTimeUs(crash) + RECOVERY_TIMEOUT_US;
  const model = createBaselineModel({
    ...toMysqlConfig(run.scenario.config),
    logCapacity: 100 * crash.transactions,
    flushEveryUs: untilUs,
  });
  // The replay takes minutes, and refusing the workload for that long would not change it.
  const workload = { ...run.scenario.config.workload, on: false };
  const stop = interventionAt(crashTimeUs(crash) + DOWNTIME_US, { op: 'workload', workload });
  const interventions = mysqlInterventions({ ...run, interventions: [...run.interventions, stop] });
  const world: BaselineKernel = new Kernel(model, run.seed, interventions);
  for (const event of world.runUntil(untilUs)) {
    const opened = event.notes.find((note) => note.type === 'recovered');
    if (opened) return { tookUs: opened.tookUs, records: opened.records, pages: opened.pages };
  }
  throw new Error(`MySQL did not reopen after ${JSON.stringify(crash)}`);
}
