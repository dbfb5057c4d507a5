import type { ActorId } from '../../engine/effect.ts';
import { LOAD, WRITER } from '../volume/topology.ts';

/**
 * An actor as it is called on screen: the writer by its part, and by its own name, too, when it was not the
 * first. A segment goes by its host: see `hostOf` in `Lookups`.
 */
export function nameIn(actor: ActorId, writer: ActorId): string {
  if (actor === LOAD) return 'Application';
  if (actor !== writer) return actor;
  return actor === WRITER ? 'Writer' : `Writer ${actor}`;
}
