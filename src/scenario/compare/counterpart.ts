import { instanceLaunchTimeUs } from '../../sim/aurora/control/failover/steps.ts';
import { BOOT_US } from '../../sim/aurora/instance/instance-lifecycle.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { engineHasRule } from '../../sim/aurora/settings/engine-version.ts';
import {
  comparisonOptionsFor,
  initialVolumeSpec,
  maxUndoEntriesFor,
} from '../../sim/aurora/settings/instance-settings.ts';
import { promotionTimeUs } from '../../sim/aurora/settings/promotion.ts';
import type { BaselineAct } from '../../sim/mysql/act.ts';
import {
  BASELINE_DEFAULTS,
  type BaselineConfig,
  type MysqlHealing,
  redoBytesOf,
  redoLogCapacityFor,
  replayTimeUs,
  type TakeoverTimes,
} from '../../sim/mysql/config.ts';
import { INSTANCE_IDS, MIRROR_IDS, VOLUME_IDS } from '../../sim/mysql/topology.ts';
import type { ActOf, CommandOp, MessageFaultOp, PartitionOp } from '../acts/act-families.ts';
import { HOME_PRESET } from '../home-run.ts';

const { detection, segmentBytes, copyMbps } = HOME_PRESET.config;

/** MySQL's repairs take as long as Aurora's fastest do on the first screen. */
export const MYSQL_HEALING = {
  diskTimeoutUs: detection.segmentUs,
  diskCopyUs: (segmentBytes * 8) / copyMbps,
  hostUs: instanceLaunchTimeUs({ detection }),
};

const healingOf = ({ engine }: ClusterConfig): MysqlHealing => ({
  ...MYSQL_HEALING,
  replacesStandby: engineHasRule(engine, 'MySQL replaces its standby'),
  recopiesReplica: engineHasRule(engine, 'MySQL recopies its replica'),
});

/**
 * Aurora's control plane checks once per heartbeat. It suspects the writer at the third check after
 * its last heartbeat, gives up on it at a later check once `instanceUs` has passed, and chooses a
 * target at the next one (see `checkHeartbeats`). MySQL's standby waits for just as long.
 */
function takeoverTimesLike(config: ClusterConfig): TakeoverTimes {
  const { heartbeatUs, instanceUs } = config.detection;
  const checks = Math.max(3, Math.floor(instanceUs / heartbeatUs)) + 2;
  return { heartbeatUs, silenceUs: checks * heartbeatUs, startUs: promotionTimeUs(config) };
}

/**
 * True if MySQL's redo log is sized in proportion to the data. Runs of raw records have no data to
 * scale it to.
 */
const hasScaledLog = ({ engine, source }: ClusterConfig): boolean =>
  source === 'sql' && engineHasRule(engine, 'scaled redo log');

/**
 * Returns a mirrored MySQL configuration with the same database, cache, workload and disks as an
 * Aurora cluster, but without the rules of engine 12 and later.
 */
const toPlainMysqlConfig = (config: ClusterConfig): BaselineConfig => ({
  ...BASELINE_DEFAULTS,
  source: config.source,
  // MySQL's volume cannot grow, so it starts at the Aurora volume's maximum size.
  groups: Math.max(config.groups, config.maxGroups),
  pagesPerGroup: config.pagesPerGroup,
  connections: config.connections,
  cachePages: config.cachePages,
  undoEntries: config.undoEntries,
  undoLimit: maxUndoEntriesFor(config.engine),
  logCapacity: hasScaledLog(config) ? redoLogCapacityFor(config) : BASELINE_DEFAULTS.logCapacity,
  tailPpm: config.tailPpm,
  tailUs: config.tailUs,
  workload: config.workload,
  writesPrices: engineHasRule(config.engine, 'the hot row holds rising prices'),
  volume: initialVolumeSpec(config),
  comparing: comparisonOptionsFor(config.engine),
  mysqlSemantics: engineHasRule(config.engine, 'statements follow MySQL semantics'),
  innodbLocking: engineHasRule(config.engine, 'row locks follow InnoDB'),
  refusesInexact: engineHasRule(config.engine, 'locks and keys are exact or refused'),
});

export const toMysqlConfig = (config: ClusterConfig): BaselineConfig => ({
  ...toPlainMysqlConfig(config),
  ...(engineHasRule(config.engine, 'MySQL heals') && {
    healing: healingOf(config),
    bootUs: BOOT_US,
  }),
  ...(engineHasRule(config.engine, 'MySQL waits as long as Aurora') && {
    takeover: takeoverTimesLike(config),
  }),
  ...(engineHasRule(config.engine, 'MySQL replay takes time') && {
    replayRecordUs: replayTimeUs(redoBytesOf(1, config)),
  }),
  repeatsStart: engineHasRule(config.engine, 'no promotion skips its restart'),
  flushesGradually: engineHasRule(config.engine, 'MySQL checkpoints gradually'),
  joinsOwnGroup: engineHasRule(config.engine, 'MySQL groups commits'),
  hasTwoPhaseCommit: engineHasRule(config.engine, 'MySQL recovery follows the binlog'),
});

/** The Lab ran engine 12 without its rules for MySQL, and keeps those results. */
export const toLabMysqlConfig = (config: ClusterConfig): BaselineConfig =>
  engineHasRule(config.engine, 'MySQL waits as long as Aurora')
    ? toMysqlConfig(config)
    : toPlainMysqlConfig(config);

/**
 * Maps an Aurora instance or storage node to the corresponding MySQL instance or volume, or to null
 * if there is none.
 */
function mysqlTargetFor(target: string): string | null {
  if (target === 'W') return INSTANCE_IDS.A;
  if (target.startsWith('A')) return target === 'A1' ? VOLUME_IDS.A : MIRROR_IDS.A;
  if (target.startsWith('B')) return target === 'B1' ? VOLUME_IDS.B : MIRROR_IDS.B;
  return null;
}

/** Returns the equivalent of an act on mirrored MySQL, or null if there is none. */
export function toMysqlAct(act: Act): BaselineAct | null {
  switch (act.op) {
    case 'crash':
    case 'restore': {
      const target = mysqlTargetFor(act.target);
      return target === null ? null : { op: act.op, target };
    }
    case 'slow': {
      const target = mysqlTargetFor(act.target);
      return target === null ? null : { op: 'slow', target, on: act.on };
    }
    case 'crash-zone':
    case 'restore-zone':
      return act.az === 'C' ? null : { op: act.op, az: act.az };
    case 'sql': {
      const { session, text } = act;
      const statements = act.statements.filter(({ kind }) => kind !== 'system');
      const keptAll = statements.length === act.statements.length;
      if (!keptAll && statements.length === 0) return null;
      return { op: 'sql', session, statements, text: keptAll ? text : '' };
    }
    case 'write':
      return act;
    case 'read':
      return { op: 'read' };
    case 'workload':
      return { op: 'workload', workload: act.workload };
    default:
      act satisfies ActOf<
        CommandOp | PartitionOp | MessageFaultOp | 'lose' | 'control' | 'corrupt'
      >;
      return null;
  }
}
