/**
 * `toMysqlAct` maps every storage node of zones A and B to one of MySQL's four disks, and published
 * results depend on that. The Compare view gives verdicts, so it applies only the fair matches.
 * It also lets a replica stand for the standby, and can give MySQL a read replica, which the commands
 * do not.
 */

import { memoize } from '../../base/memoize.ts';
import { instanceLaunchTimeUs } from '../../sim/aurora/control/failover/steps.ts';
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import { RUN_LIMITS } from '../../sim/aurora/run-limits.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { hostIds, INITIAL_WRITER_ID, zoneOfInstance } from '../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { comparePositions, type Position } from '../../sim/engine/time.ts';
import type { BaselineAct, BaselineIntervention } from '../../sim/mysql/act.ts';
import { GROUP_BYTES } from '../../sim/mysql/config.ts';
import {
  INSTANCE_IDS,
  MIRROR_IDS,
  REPLICA_ACTORS,
  REPLICA_IDS,
  VOLUME_IDS,
} from '../../sim/mysql/topology.ts';
import { MAX_FEW_NODES_PER_ZONE } from '../../status/components/nodes.ts';
import type { ActOf } from '../acts/act-families.ts';
import type { Run } from '../run.ts';
import { whyNoMysqlCounterpart } from './aurora-only.ts';
import { toMysqlAct, toMysqlConfig } from './counterpart.ts';
import { createMysqlTimeline, type MysqlTimeline } from './mirrored.ts';
import { findPairedAddition } from './paired-replica.ts';

const targetOf = (act: Act): string => ('target' in act && act.target) || '';

/** The ID of the Aurora replica that is paired with MySQL's, or null while there is none. */
type PairedReplica = ActorId | null;

/** Returns the paired replica, if it has been added by `at`, or at all. */
export function pairedReplicaOf(run: Run, at?: Position): PairedReplica {
  const pair = findPairedAddition(run);
  return pair && (!at || comparePositions(pair.addition.at, at) <= 0) ? pair.id : null;
}

/** Returns a clause if the act's storage node is mapped to a disk that it does not resemble. */
function whyUnfairMatch(
  act: Act,
  { hostsPerZone }: ClusterConfig,
  replica: PairedReplica = null,
): string | null {
  const [, az, number] = /^([ABC])(\d+)$/.exec(targetOf(act)) ?? [];
  if (!number || !(az === 'C' ? replica && isPowerAct(act) : toMysqlAct(act))) return null;
  if (hostsPerZone > MAX_FEW_NODES_PER_ZONE)
    return `one node of ${hostIds(hostsPerZone).length} is no fair match for one disk of four`;
  if (Number(number) <= 2) return null;
  return az === 'C'
    ? 'only C1 and C2 stand for its replica’s disks'
    : 'only A1, A2, B1 and B2 stand for its four disks';
}

/** Returns that clause for the first such act up to `untilUs`. */
export const findUnfairMatch = (
  { interventions, scenario }: Run,
  untilUs = Infinity,
): string | undefined =>
  interventions.flatMap(
    ({ act, at }) => (at.timeUs <= untilUs && whyUnfairMatch(act, scenario.config)) || [],
  )[0];

/** The replica that stands for the standby, if it is in the standby's zone. */
const STANDBY_REPLICA = 'R1';

/** The Aurora machine that is in the place of each of MySQL's, except for the replica itself. */
const AURORA_MACHINES: Readonly<Record<ActorId, ActorId>> = {
  [INSTANCE_IDS.A]: INITIAL_WRITER_ID,
  [INSTANCE_IDS.B]: STANDBY_REPLICA,
  [VOLUME_IDS.A]: 'A1',
  [MIRROR_IDS.A]: 'A2',
  [VOLUME_IDS.B]: 'B1',
  [MIRROR_IDS.B]: 'B2',
  [REPLICA_IDS.volume]: 'C1',
  [REPLICA_IDS.mirror]: 'C2',
};

const isPowerAct = (act: Act): act is ActOf<'crash' | 'restore' | 'slow'> =>
  act.op === 'crash' || act.op === 'restore' || act.op === 'slow';

const auroraMachineOf = (id: ActorId, replica: PairedReplica): ActorId | null =>
  id === REPLICA_IDS.instance ? replica : (AURORA_MACHINES[id] ?? null);

/** Returns what an act does to MySQL's replica, once there is one. */
function toReplicaAct(act: Act, replica: ActorId): BaselineAct | null {
  if (act.op === 'crash-zone' || act.op === 'restore-zone') return act.az === 'C' ? act : null;
  if (act.op === 'sql' && act.endpoint === replica) {
    const sql = toMysqlAct(act);
    return sql?.op === 'sql' ? { ...sql, onReplica: true } : null;
  }
  if (!isPowerAct(act)) return null;
  const target = REPLICA_ACTORS.find((id) => auroraMachineOf(id, replica) === act.target);
  return target ? { ...act, target } : null;
}

/**
 * Returns what an act does to MySQL in the Compare view, or null if it applies only to Aurora.
 * Whether an act adds the replica depends on the run, so that needs `comparedActOf`.
 */
export function toComparedAct(
  act: Act,
  config: ClusterConfig,
  replica: PairedReplica = null,
): BaselineAct | null {
  // Otherwise MySQL's workload would overwrite the reader's word.
  if (act.op === 'reserve-row') return act;
  if (
    isPowerAct(act) &&
    act.target === STANDBY_REPLICA &&
    zoneOfInstance(act.target, config) === 'B'
  )
    return { ...act, target: INSTANCE_IDS.B };
  if (whyUnfairMatch(act, config, replica)) return null;
  return (replica && toReplicaAct(act, replica)) || toMysqlAct(act);
}

/** Returns why the Compare view does not apply an act to MySQL, or null if it does. */
export const whyAuroraOnly = (
  act: Act,
  config: ClusterConfig,
  replica: PairedReplica = null,
): string | null =>
  toComparedAct(act, config, replica)
    ? null
    : (whyUnfairMatch(act, config, replica) ?? whyNoMysqlCounterpart(act));

export function mysqlCounterpartOf(
  target: ActorId,
  config: ClusterConfig,
  replica: PairedReplica = null,
): ActorId | null {
  const act = toComparedAct({ op: 'crash', target }, config, replica);
  return act?.op === 'crash' ? act.target : null;
}

/** Replicas come and go, so the caller must check that the cluster has the returned machine. */
export function auroraCounterpartOf(
  id: ActorId,
  config: ClusterConfig,
  replica: PairedReplica = null,
): ActorId | null {
  const machine = auroraMachineOf(id, replica);
  return machine && mysqlCounterpartOf(machine, config, replica) ? machine : null;
}

/** Returns why one of MySQL's machines has no counterpart, or null if it has one. */
export function whyMysqlOnly(
  id: ActorId,
  config: ClusterConfig,
  replica: PairedReplica = null,
): string | null {
  if (auroraCounterpartOf(id, config, replica)) return null;
  const act: Act = { op: 'crash', target: AURORA_MACHINES[id] ?? id };
  return (
    whyUnfairMatch(act, config, replica) ?? `only ${STANDBY_REPLICA} in AZ B stands for the standby`
  );
}

/** Both machines start equally fast. MySQL's then has to copy all that the volume's groups stand for. */
function toAddition(act: Act, config: ClusterConfig): BaselineAct | null {
  if (act.op !== 'add-instance') return null;
  const { launchUs = instanceLaunchTimeUs(config) } = act;
  return { op: 'add-replica', launchUs, bytes: config.groups * GROUP_BYTES };
}

/** A timeline keeps its history only for interventions that stay the same objects. */
const translationsFor = memoize((_: ClusterConfig) =>
  memoize((_: Intervention) => new Map<string, BaselineIntervention>()),
);

function translate(run: Run, intervention: Intervention, index: number) {
  const { config } = run.scenario;
  const pair = findPairedAddition(run);
  const replica = pair && index > pair.index ? pair.id : null;
  const isAddition = index === pair?.index;
  const act = isAddition
    ? toAddition(intervention.act, config)
    : toComparedAct(intervention.act, config, replica);
  if (!act) return null;
  const known = translationsFor(config)(intervention);
  const key = `${act.op} ${'target' in act && act.target} ${'onReplica' in act}`;
  if (!known.has(key)) known.set(key, { at: intervention.at, act });
  return known.get(key) ?? null;
}

const translateAll = memoize((run: Run) =>
  run.interventions.map((each, index) => translate(run, each, index)),
);

/** Returns what one of the run's interventions does to MySQL, including the one that adds the replica. */
export const comparedActOf = (run: Run, intervention: Intervention): BaselineAct | null =>
  translateAll(run)[run.interventions.indexOf(intervention)]?.act ?? null;

/** Like `whyAuroraOnly`, for one of the run's interventions. */
export const whyInterventionIsAuroraOnly = (run: Run, intervention: Intervention): string | null =>
  comparedActOf(run, intervention)
    ? null
    : whyAuroraOnly(intervention.act, run.scenario.config, pairedReplicaOf(run, intervention.at));

export const comparedInterventions = (run: Run): readonly BaselineIntervention[] =>
  translateAll(run)
    .slice(0, RUN_LIMITS.countAllowed(run.interventions))
    .flatMap((each) => each ?? []);

/** Only this view can add a replica, so only it keeps the binlog's entries. */
export const createComparedTimeline = (run: Run): MysqlTimeline =>
  createMysqlTimeline(run, comparedInterventions(run), {
    ...toMysqlConfig(run.scenario.config),
    keepsBinlog: true,
  });
