import type { AuroraNote, NoteOf } from '../../../sim/aurora/notes/notes.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import { CONTROL_PLANE_ID, isInstanceId } from '../../../sim/aurora/volume/topology.ts';
import type { Position } from '../../../sim/engine/time.ts';

export type MilestoneKind =
  | ('down' | 'restarting' | 'up' | 'isolated' | 'connected' | 'gossip' | 'drop')
  | ('launching' | 'opened' | 'fell-behind' | 'adopted' | 'failover-ignored')
  | ('detected' | 'copy-begun' | 'repair-begun' | 'repaired' | 'repair-undone' | 'no-spare')
  | (
      | 'page-repaired'
      | 'patched'
      | 'zone-excluded'
      | 'zone-included'
      | 'grown'
      | 'restored'
      | 'refused'
    );

/** A step that the cluster took, which an entry may mention. */
export interface Milestone {
  readonly at: Position;
  readonly kind: MilestoneKind;
  /** A machine, a zone, a segment, or a segment and its page. It is empty for the whole volume. */
  readonly subject: string;
  /** The storage node that replaces the subject. */
  readonly replacement?: string;
  /** The segment that a repair creates. */
  readonly segment?: string;
}

type Step = Omit<Milestone, 'at'> | null;

function nodeStep({ state, host }: NoteOf<'node'>): Step {
  const kind = state === 'lost' ? 'down' : state;
  const isMinor = kind === 'slow' || kind === 'normal speed' || kind === 'patching';
  return isMinor ? null : { kind, subject: host };
}

function repairStep({ subject, instead, step }: NoteOf<'membership'>, world: World): Step {
  if (subject === null || instead === null) return null;
  const [kept, other] = [hostOf(world, subject), hostOf(world, instead)];
  if (step === 'back') return { kind: 'repair-undone', subject: kept };
  return {
    kind: step === 'added' ? 'repair-begun' : 'repaired',
    subject: other,
    replacement: kept,
    segment: subject,
  };
}

/** A replacement that the user requests needs no detection. */
const detectionStep = ({ by, segment }: NoteOf<'suspected'>, world: World): Step =>
  by === CONTROL_PLANE_ID || isInstanceId(by)
    ? { kind: 'detected', subject: hostOf(world, segment) }
    : null;

function writerPatchStep({ state, instance }: NoteOf<'writer-patch'>): Step {
  if (state === 'waiting' || state === 'restarting') return null;
  return { kind: state === 'done' ? 'patched' : 'refused', subject: instance };
}

const launchStep = ({ step, to }: NoteOf<'failover'>): Step =>
  step === 'launching' && to ? { kind: step, subject: to } : null;

/** A request for several groups is done with the one that leaves none queued. */
const growthStep = ({ queued }: NoteOf<'group-founded'>): Step => ({
  kind: 'grown',
  subject: queued ? 'more are queued' : '',
});

export function milestoneOf(note: AuroraNote, world: World): Step {
  switch (note.type) {
    case 'node':
      return nodeStep(note);
    case 'instance':
      return note.cause ? null : { kind: note.state, subject: note.instance };
    case 'drop-armed':
    case 'message-dropped':
      return { kind: 'drop', subject: '' };
    case 'gossip-filled':
      return { kind: 'gossip', subject: hostOf(world, note.segment) };
    case 'failover':
      return launchStep(note);
    case 'volume-opened':
      return { kind: 'opened', subject: note.instance };
    case 'fallen-behind':
      return { kind: 'fell-behind', subject: note.replica };
    case 'suspected':
      return detectionStep(note, world);
    case 'segment-state':
      return note.state === 'hydrating' ? { kind: 'copy-begun', subject: note.segment } : null;
    case 'membership':
      return repairStep(note, world);
    case 'membership-adopted':
      return isInstanceId(note.actor) ? { kind: 'adopted', subject: '' } : null;
    case 'no-host':
      return { kind: 'no-spare', subject: hostOf(world, note.segment) };
    case 'block-repaired':
      return { kind: 'page-repaired', subject: `${note.segment} ${note.page}` };
    case 'patch':
      return note.state === 'done' && note.left === 0 ? { kind: 'patched', subject: '' } : null;
    case 'writer-patch':
      return writerPatchStep(note);
    case 'geometry':
      return {
        kind: note.state === 'given up' ? 'zone-excluded' : 'zone-included',
        subject: note.az,
      };
    case 'group-founded':
      return growthStep(note);
    case 'volume-restored':
      return { kind: 'restored', subject: '' };
    case 'growth-refused':
      return { kind: 'refused', subject: '' };
    case 'instance-not-started':
      return { kind: 'refused', subject: note.az };
    case 'instance-not-removed':
      return { kind: 'refused', subject: note.instance };
    default:
      return null;
  }
}

export const hostOf = (world: World, segment: string): string =>
  world.network.cluster.placeOf(segment).host;
