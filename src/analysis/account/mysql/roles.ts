/**
 * A click hits a machine and its counterpart, whatever roles they have by then. The two systems fail
 * over at different times, so one can lose the instance that writes while the other does not.
 */
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ActorId } from '../../../sim/engine/effect.ts';
import type { Position } from '../../../sim/engine/time.ts';
import type { BaselineAct } from '../../../sim/mysql/act.ts';
import { INSTANCE_IDS, peerInstanceOf, REPLICA_IDS } from '../../../sim/mysql/topology.ts';
import { blockingPhases, type Failover } from '../../failover/phases.ts';

export interface AuroraWriter {
  readonly id: ActorId;
  /** Undefined if the cluster no longer has the instance. */
  readonly az: string | undefined;
  /** True if it is the target of a failover, and has yet to open. */
  readonly isTarget?: boolean;
}

/** A failover's target has the writer's role, just as MySQL's standby is the primary once it takes over. */
export function findRoleHolder(
  writer: ActorId,
  instances: readonly AuroraWriter[],
  failovers: readonly Failover[],
  at: Position,
): AuroraWriter {
  const current = failovers.filter(({ toUs, isOpen }) => isOpen || at.timeUs < toUs);
  // A dead target keeps the role until another instance is told to take over.
  const phase = blockingPhases(current).findLast(
    ({ kind, fromUs }) => fromUs <= at.timeUs && kind !== 'noticing' && kind !== 'waiting',
  );
  const id = phase?.instance ?? writer;
  return { id, az: instances.find((each) => each.id === id)?.az, isTarget: id !== writer };
}

export interface MysqlRoles {
  /** A dead primary keeps its role until the standby begins to take over. */
  readonly primary: ActorId;
  readonly down: readonly ActorId[];
}

export interface RoleMismatch {
  /** The role of MySQL's instance. Unless it is the primary, the act hit Aurora's writer. */
  readonly role: 'primary' | 'standby' | 'read replica';
  readonly effect: 'lost' | 'slowed' | 'already down';
  /** The Aurora instance that had the primary's role. */
  readonly holder: 'writer' | 'failover target';
}

export const MYSQL_INSTANCES: readonly ActorId[] = [
  ...Object.values(INSTANCE_IDS),
  REPLICA_IDS.instance,
];

export const hitsWriter = (act: Act, { id, az }: AuroraWriter): boolean =>
  'az' in act ? act.az === az : 'target' in act && act.target === id;

function instanceHitBy(act: BaselineAct): ActorId | null {
  if (act.op === 'crash-zone') return act.az === 'C' ? REPLICA_IDS.instance : INSTANCE_IDS[act.az];
  const isFault = act.op === 'crash' || (act.op === 'slow' && act.on);
  return isFault && MYSQL_INSTANCES.includes(act.target) ? act.target : null;
}

/** `compared` is what `act` did to MySQL. The roles are those from just before it. */
export function findRoleMismatch(
  act: Act,
  compared: BaselineAct | null,
  writer: AuroraWriter,
  { primary, down }: MysqlRoles,
): RoleMismatch | null {
  const instance = compared && instanceHitBy(compared);
  if (!instance || hitsWriter(act, writer) === (instance === primary)) return null;
  const effect = act.op === 'slow' ? 'slowed' : 'lost';
  const holder = writer.isTarget ? 'failover target' : 'writer';
  if (instance === primary)
    return down.includes(instance) ? null : { role: 'primary', effect, holder };
  const isStandby = instance === peerInstanceOf(primary);
  // The standby of a dead primary is a failover's target too, even before it has noticed.
  if (writer.isTarget && isStandby && down.includes(primary) && !down.includes(instance))
    return null;
  return {
    role: isStandby ? 'standby' : 'read replica',
    effect: down.includes(instance) ? 'already down' : effect,
    holder,
  };
}

/** Returns a clause whose subject is MySQL, such as “lost its standby, not its primary”. */
export function describeMismatch({ role, effect, holder }: RoleMismatch): string {
  if (effect === 'already down') return `had already lost that instance, its ${role}`;
  if (role !== 'primary') return `${effect} its ${role}, not its primary`;
  return `${effect} its primary, while Aurora’s ${holder} was not hit`;
}

export const ROLES_CAVEAT = 'Where an action hit different roles, the times do not compare.';
