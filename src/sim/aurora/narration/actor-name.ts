import { nameInRole } from '../../../text/instance-name.ts';
import { APPLICATION_ID } from '../../database/statements/connections.ts';
import type { ActorId } from '../../engine/effect.ts';
import { DNS_ID, INITIAL_WRITER_ID, LOAD_GENERATOR_ID } from '../volume/topology.ts';

/** Calls a client of the user's what the SQL panel calls its session. */
export const clientDisplayName = (actor: ActorId): string => actor.replace(/^you/, 'Session ');

/**
 * Returns an actor's display name. The current writer is shown as "Writer", followed by its ID if
 * it is not the original writer. Segments are named after their storage node instead: see `hostOf`
 * in `NarrationLookups`.
 */
export function actorDisplayName(actor: ActorId, writer: ActorId): string {
  if (actor === LOAD_GENERATOR_ID) return 'Workload';
  if (actor === APPLICATION_ID) return 'Application';
  if (actor === DNS_ID) return 'DNS';
  if (actor !== writer) return clientDisplayName(actor);
  return actor === INITIAL_WRITER_ID ? 'Writer' : nameInRole('Writer', actor);
}
