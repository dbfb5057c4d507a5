/**
 * `toMysqlAct` maps every storage node of zones A and B to one of MySQL's four disks, and published
 * results depend on that. The Compare view gives verdicts, so it applies only the fair matches.
 * It also lets a replica stand for the standby, which the commands do not.
 */
import type { Act, Intervention } from '../../sim/aurora/intervention.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { hostIds, INITIAL_WRITER_ID, zoneOfInstance } from '../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { memoize } from '../../sim/engine/memoize.ts';
import type { BaselineAct, BaselineIntervention } from '../../sim/mysql/act.ts';
import { INSTANCE_IDS, MIRROR_IDS, VOLUME_IDS } from '../../sim/mysql/topology.ts';
import { MAX_FEW_NODES_PER_ZONE } from '../../status/components/nodes.ts';
import { whyNoMysqlCounterpart } from '../acts/acts.ts';
import type { Run } from '../run.ts';
import { toMysqlAct } from './counterpart.ts';
import { createMysqlTimeline, type MysqlTimeline } from './mirrored.ts';

const targetOf = (act: Act): string => ('target' in act && act.target) || '';

/** Returns a clause if the act's storage node is mapped to a disk that it does not resemble. */
function whyUnfairMatch(act: Act, { hostsPerZone }: ClusterConfig): string | null {
  const number = /^[AB](\d+)$/.exec(targetOf(act))?.[1];
  if (!number || !toMysqlAct(act)) return null;
  if (hostsPerZone > MAX_FEW_NODES_PER_ZONE)
    return `one node of ${hostIds(hostsPerZone).length} is no fair match for one disk of four`;
  return Number(number) > 2 ? 'only A1, A2, B1 and B2 stand for its four disks' : null;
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

/** The Aurora machine that is in the place of each of MySQL's. */
const AURORA_MACHINES: Readonly<Record<ActorId, ActorId>> = {
  [INSTANCE_IDS.A]: INITIAL_WRITER_ID,
  [INSTANCE_IDS.B]: STANDBY_REPLICA,
  [VOLUME_IDS.A]: 'A1',
  [MIRROR_IDS.A]: 'A2',
  [VOLUME_IDS.B]: 'B1',
  [MIRROR_IDS.B]: 'B2',
};

/** Returns what an act does to MySQL in the Compare view, or null if it applies only to Aurora. */
export function toComparedAct(act: Act, config: ClusterConfig): BaselineAct | null {
  // Otherwise MySQL's workload would overwrite the reader's word.
  if (act.op === 'reserve-row') return act;
  const isPower = act.op === 'crash' || act.op === 'restore' || act.op === 'slow';
  if (isPower && act.target === STANDBY_REPLICA && zoneOfInstance(act.target, config) === 'B')
    return { ...act, target: INSTANCE_IDS.B };
  return whyUnfairMatch(act, config) ? null : toMysqlAct(act);
}

/** Returns why the Compare view does not apply an act to MySQL, or null if it does. */
export const whyAuroraOnly = (act: Act, config: ClusterConfig): string | null =>
  toComparedAct(act, config) ? null : (whyUnfairMatch(act, config) ?? whyNoMysqlCounterpart(act));

export function mysqlCounterpartOf(target: ActorId, config: ClusterConfig): ActorId | null {
  const act = toComparedAct({ op: 'crash', target }, config);
  return act?.op === 'crash' ? act.target : null;
}

/** Replicas come and go, so the caller must check that the cluster has the returned machine. */
export function auroraCounterpartOf(id: ActorId, config: ClusterConfig): ActorId | null {
  const machine = AURORA_MACHINES[id];
  return machine && mysqlCounterpartOf(machine, config) ? machine : null;
}

/** Returns why one of MySQL's machines has no counterpart, or null if it has one. */
export function whyMysqlOnly(id: ActorId, config: ClusterConfig): string | null {
  if (auroraCounterpartOf(id, config)) return null;
  const unfair = whyUnfairMatch({ op: 'crash', target: AURORA_MACHINES[id] ?? id }, config);
  return unfair ?? `only ${STANDBY_REPLICA} in AZ B stands for the standby`;
}

/** A timeline keeps its history only for interventions that stay the same objects. */
const translatorFor = memoize((config: ClusterConfig) =>
  memoize(({ at, act }: Intervention): BaselineIntervention | null => {
    const compared = toComparedAct(act, config);
    return compared && { at, act: compared };
  }),
);

export const comparedInterventions = (run: Run): readonly BaselineIntervention[] =>
  run.interventions.flatMap((each) => translatorFor(run.scenario.config)(each) ?? []);

export const createComparedTimeline = (run: Run): MysqlTimeline =>
  createMysqlTimeline(run, comparedInterventions(run));
