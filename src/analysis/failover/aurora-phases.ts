/** Follows the instance on which Aurora's writes depend: the writer, or the target of its failover. */
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { AuroraNote, NoteOf } from '../../sim/aurora/notes/notes.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { INITIAL_WRITER_ID, isInstanceId } from '../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { type PhaseKind, type PhaseLog, withPhase } from './phases.ts';

type InstanceState = 'open' | 'down' | 'restarting' | 'recovery' | 'replica';

interface Roles {
  /** The instance that opened the volume last. */
  readonly writer: ActorId;
  readonly target: ActorId | null;
  /** The control plane's latest step toward a target. */
  readonly step: 'promoting' | 'launching' | 'blocked' | null;
  readonly states: Readonly<Record<ActorId, InstanceState>>;
  readonly partitioned: readonly ActorId[];
  readonly detectsFailures: boolean;
  readonly isControlPlaneUp: boolean;
  /** True while the target cannot fence the old writer, which keeps committing. */
  readonly keepsOldWriter?: boolean;
}

export type AuroraPhaseLog = PhaseLog<Roles>;

export const startAuroraPhases = ({
  detection,
}: Pick<ClusterConfig, 'detection'>): AuroraPhaseLog => ({
  changes: [],
  roles: {
    writer: INITIAL_WRITER_ID,
    target: null,
    step: null,
    states: { [INITIAL_WRITER_ID]: 'open' },
    partitioned: [],
    detectsFailures: detection.on,
    isControlPlaneUp: true,
  },
});

const withState = (roles: Roles, id: ActorId, state: InstanceState): Roles => ({
  ...roles,
  states: { ...roles.states, [id]: state },
});

function readInstance(roles: Roles, { instance, state, cause }: NoteOf<'instance'>): Roles {
  const next = withState(roles, instance, state === 'up' ? 'replica' : state);
  // A target that was chosen late in its creation has to restart too.
  return cause === 'promotion' && instance === roles.target ? { ...next, step: 'promoting' } : next;
}

function readNote(roles: Roles, note: AuroraNote): Roles {
  switch (note.type) {
    case 'instance':
      return readInstance(roles, note);
    case 'writer-patch':
      return note.state === 'restarting' ? withState(roles, note.instance, 'restarting') : roles;
    case 'recovery':
      return note.phase === 'claiming' ? withState(roles, note.instance, 'recovery') : roles;
    case 'fenced':
      return withState(roles, note.instance, 'replica');
    case 'volume-opened':
      return {
        ...withState(roles, note.instance, 'open'),
        writer: note.instance,
        target: null,
        step: null,
      };
    case 'failover': {
      const { step, to } = note;
      if (step === 'cancelled') return { ...roles, target: null, step: null };
      const isChoice = step === 'promoting' || step === 'launching' || step === 'blocked';
      return isChoice ? { ...roles, target: to, step } : roles;
    }
    case 'control':
      return { ...roles, isControlPlaneUp: note.state === 'up' };
    default:
      return roles;
  }
}

function readPartition(roles: Roles, { type, to }: AuroraEvent['envelope']): Roles {
  if ((type !== 'ISOLATE' && type !== 'CONNECT' && type !== 'RESTORE') || !isInstanceId(to))
    return roles;
  const others = roles.partitioned.filter((id) => id !== to);
  return { ...roles, partitioned: type === 'ISOLATE' ? [...others, to] : others };
}

const stateOf = ({ states, partitioned }: Roles, id: ActorId): InstanceState | undefined =>
  partitioned.includes(id) ? 'down' : states[id];

/** Undefined while the target has yet to receive its order, which leaves the phase as it is. */
function phaseOf(roles: Roles): PhaseKind | null | undefined {
  const { writer, target, step } = roles;
  const state = stateOf(roles, target ?? writer);
  if (state === 'recovery') return state;
  if (state === 'restarting' && step !== 'launching') return state;
  // In a requested failover, the writer serves until its successor fences it.
  if (stateOf(roles, writer) === 'open') return null;
  if (step === 'launching' && state !== 'down') return 'creating';
  if (target && state !== 'down') return undefined;
  const canFailOver = roles.detectsFailures && roles.isControlPlaneUp && step !== 'blocked';
  return canFailOver ? 'noticing' : 'waiting';
}

/** Takes a run's events in order, and may skip the routine ones. Most events return the same log. */
export function readAuroraPhases(log: AuroraPhaseLog, event: AuroraEvent): AuroraPhaseLog {
  const roles = event.notes.reduce(readNote, readPartition(log.roles, event.envelope));
  return roles === log.roles ? log : withRoles(log, roles, event);
}

/** No note says that a fence has failed, so the cluster's diagnosis supplies that. */
export const withOldWriter = (log: AuroraPhaseLog, keepsOldWriter: boolean, event: AuroraEvent) =>
  keepsOldWriter === !!log.roles.keepsOldWriter
    ? log
    : withRoles(log, { ...log.roles, keepsOldWriter }, event);

function withRoles(log: AuroraPhaseLog, roles: Roles, event: AuroraEvent): AuroraPhaseLog {
  const kind = phaseOf(roles);
  if (kind === undefined) return { ...log, roles };
  const instance = roles.target ?? roles.writer;
  const hasWriter =
    (kind === 'restarting' || !!roles.keepsOldWriter) && stateOf(roles, roles.writer) === 'open';
  return withPhase(log, roles, { kind, instance, hasWriter, at: event });
}
