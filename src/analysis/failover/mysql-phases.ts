/** Follows the instance on which mirrored MySQL's writes depend: the primary, or its successor. */
import type { ActorId } from '../../sim/engine/effect.ts';
import type { BaselineEvent } from '../../sim/mysql/baseline-event.ts';
import {
  actorsInZone,
  INSTANCE_IDS,
  locateActor,
  MIRROR_IDS,
  peerInstanceOf,
  VOLUME_IDS,
} from '../../sim/mysql/topology.ts';
import { type PhaseKind, type PhaseLog, withPhase } from './phases.ts';

interface Roles {
  readonly primary: ActorId;
  readonly state: 'open' | 'down' | 'restarting' | 'recovery';
  /** True while the other instance is in sync, so that it can take over. */
  readonly hasStandby: boolean;
  readonly down: readonly ActorId[];
  /** During a recovery, the disk behind each reply that it waits for. */
  readonly awaited: readonly ActorId[];
}

type MysqlPhaseLog = PhaseLog<Roles>;

export const START_MYSQL_PHASES: MysqlPhaseLog = {
  changes: [],
  roles: { primary: INSTANCE_IDS.A, state: 'open', hasStandby: true, down: [], awaited: [] },
};

const isPaired = (id: ActorId): boolean => id === INSTANCE_IDS.A || id === INSTANCE_IDS.B;

const withPrimary = (roles: Roles, primary: ActorId, state: Roles['state']): Roles => ({
  ...roles,
  primary,
  state,
  hasStandby: roles.hasStandby && primary === roles.primary && state === 'restarting',
});

function readDelivery(roles: Roles, { type, to }: BaselineEvent['envelope']): Roles {
  const { primary, state, down } = roles;
  switch (type) {
    case 'CRASH':
      return {
        ...roles,
        state: to === primary ? 'down' : state,
        hasStandby: roles.hasStandby && to !== peerInstanceOf(primary),
        down: [...down, to],
      };
    case 'RESTORE': {
      const next = { ...roles, down: down.filter((id) => id !== to) };
      // A standby that returns may have missed commits, so only a takeover makes it the successor.
      return to === primary ? withPrimary(next, to, 'restarting') : next;
    }
    case 'SILENCE':
    case 'TAKE_OVER':
      return withPrimary(roles, to, 'restarting');
    case 'IN_SYNC':
    case 'PREPARE':
      return { ...roles, hasStandby: type === 'IN_SYNC' };
    default:
      return roles;
  }
}

/** A replay reads only the volume, and so goes on without the mirror until it must write. */
function readRequests(roles: Roles, { envelope, sent }: BaselineEvent): Roles {
  const zone = locateActor(roles.primary).zone ?? 'A';
  const awaited = sent.flatMap(({ type }): readonly ActorId[] => {
    if (type === 'WRITE_BLOCK') return [VOLUME_IDS[zone], MIRROR_IDS[zone]];
    return type === 'READ_VOLUME' ? [VOLUME_IDS[zone]] : [];
  });
  if (awaited.length > 0) return { ...roles, awaited };
  const isReply = envelope.type === 'PAGE_READ' || envelope.type === 'LOG_READ';
  return isReply ? { ...roles, awaited: roles.awaited.slice(1) } : roles;
}

function phaseOf({ primary, state, hasStandby, down, awaited }: Roles): PhaseKind | null {
  if (state === 'recovery' && awaited.some((id) => down.includes(id))) return 'disk';
  if (state === 'down') return hasStandby ? 'noticing' : 'waiting';
  if (state !== 'open') return state;
  // A primary that has lost a disk keeps running, and steps down once that is noticed.
  const lacksDisk = actorsInZone(locateActor(primary).zone ?? 'A').some((id) => down.includes(id));
  return lacksDisk && hasStandby ? 'noticing' : null;
}

/** Takes a run's events in order. Most events return the same log. */
export function readMysqlPhases(log: MysqlPhaseLog, event: BaselineEvent): MysqlPhaseLog {
  const { envelope, accepted, sent, notes } = event;
  let roles = accepted ? readDelivery(log.roles, envelope) : log.roles;
  if (isPaired(envelope.to)) {
    // Only a recovery reads the log.
    if (sent.some(({ message }) => message.type === 'READ_VOLUME' && message.what.kind === 'log'))
      roles = withPrimary(roles, envelope.to, 'recovery');
    if (notes.some(({ type }) => type === 'recovered'))
      roles = withPrimary(roles, envelope.to, 'open');
    if (roles.state === 'recovery' && envelope.to === roles.primary)
      roles = readRequests(roles, event);
  }
  if (roles === log.roles) return log;
  return withPhase(log, roles, { kind: phaseOf(roles), instance: roles.primary, at: event });
}
