import { get } from '../../database/sorted-map.ts';
import type { AuroraEvent } from '../aurora-event.ts';
import { isInstanceId } from '../volume/topology.ts';
import { getInstance, type World } from './view-actors.ts';

/**
 * True if this event happened at a writer where a write now waits for undo space; `world` is the state after it.
 * Only engines 2 to 6 have this wait. They report it in no note, and a new note would change their hashes.
 */
export function waitsForUndoSpace({ envelope }: AuroraEvent, world: World): boolean {
  if (!isInstanceId(envelope.to)) return false;
  const { context } = getInstance(world, envelope.to);
  if (context.role !== 'writer') return false;
  const { waiting, sessions } = context.db;
  return waiting.some((id) => get(sessions, id)?.waiting?.wait.reason === 'undo-full');
}
