import type { ActorId } from '../../engine/effect.ts';
import { INITIAL_WRITER_ID, LOAD_GENERATOR_ID } from '../volume/topology.ts';

/**
 * An actor as it is called on screen: the writer by its part, and by its own name, too, when it was not the
 * first. A segment goes by its host: see `hostOf` in `NarrationLookups`.
 */
export function actorDisplayName(actor: ActorId, writer: ActorId): string {
  if (actor === LOAD_GENERATOR_ID) return 'Application';
  if (actor !== writer) return actor;
  return actor === INITIAL_WRITER_ID ? 'Writer' : `Writer ${actor}`;
}
