import type { AuroraNote } from '../../../sim/aurora/notes/notes.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import type { Position } from '../../../sim/engine/time.ts';

export type MilestoneKind =
  | ('down' | 'restarting' | 'up' | 'gossip')
  | ('opened' | 'fell-behind')
  | ('repair-begun' | 'repaired' | 'repair-undone' | 'no-spare')
  | ('page-repaired' | 'patched' | 'quorum-changed' | 'grown' | 'restored' | 'refused');

/** A step that the cluster took, which an entry may mention. */
export interface Milestone {
  readonly at: Position;
  readonly kind: MilestoneKind;
  /** A machine or a zone. It is empty for the whole volume. */
  readonly subject: string;
  /** The storage node that replaces the subject. */
  readonly replacement?: string;
}

export function milestoneOf(note: AuroraNote, world: World): Omit<Milestone, 'at'> | null {
  switch (note.type) {
    case 'node':
      if (note.state === 'lost') return { kind: 'down', subject: note.host };
      return note.state === 'up' || note.state === 'down' || note.state === 'restarting'
        ? { kind: note.state, subject: note.host }
        : null;
    case 'instance':
      return note.cause ? null : { kind: note.state, subject: note.instance };
    case 'gossip-filled':
      return { kind: 'gossip', subject: hostOf(world, note.segment) };
    case 'volume-opened':
      return { kind: 'opened', subject: note.instance };
    case 'fallen-behind':
      return { kind: 'fell-behind', subject: note.replica };
    case 'membership': {
      if (note.subject === null || note.instead === null) return null;
      const [kept, other] = [hostOf(world, note.subject), hostOf(world, note.instead)];
      if (note.step === 'back') return { kind: 'repair-undone', subject: kept };
      const kind = note.step === 'added' ? 'repair-begun' : 'repaired';
      return { kind, subject: other, replacement: kept };
    }
    case 'no-host':
      return { kind: 'no-spare', subject: hostOf(world, note.segment) };
    case 'block-repaired':
      return { kind: 'page-repaired', subject: hostOf(world, note.segment) };
    case 'patch':
      return note.state === 'done' && note.left === 0 ? { kind: 'patched', subject: '' } : null;
    case 'writer-patch':
      if (note.state === 'waiting' || note.state === 'restarting') return null;
      return { kind: note.state === 'done' ? 'patched' : 'refused', subject: note.instance };
    case 'geometry':
      return { kind: 'quorum-changed', subject: note.az };
    case 'group-founded':
      return { kind: 'grown', subject: '' };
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
