import { get } from '../../database/sorted-map.ts';
import type { AuroraEvent } from '../aurora-event.ts';
import { isInstanceId } from '../volume/topology.ts';
import { getInstance, type World } from './view-actors.ts';

/**
 * True if the event was delivered to a writer on which a write is waiting for undo space. `world`
 * is the state after the event.
 *
 * Only engine versions 2 to 6 have this wait. The function inspects the writer's state because
 * those versions emit no note for the wait, and adding a note would change their run hashes.
 */
export function waitsForUndoSpace({ envelope }: AuroraEvent, world: World): boolean {
  if (!isInstanceId(envelope.to)) return false;
  const { context } = getInstance(world, envelope.to);
  if (context.role !== 'writer') return false;
  const { waiting, sessions } = context.db;
  return waiting.some((id) => get(sessions, id)?.waiting?.wait.reason === 'undo-full');
}
