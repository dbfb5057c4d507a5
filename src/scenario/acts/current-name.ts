import { actorDisplayName } from '../../sim/aurora/narration/actor-name.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { INITIAL_WRITER_ID } from '../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../sim/engine/effect.ts';

/**
 * Returns the display name of a node or instance. The current writer is named by its role instead
 * of its ID.
 */
export const currentDisplayName = ({ instances }: ClusterView, id: ActorId): string =>
  actorDisplayName(id, instances.find(({ role }) => role === 'writer')?.id ?? INITIAL_WRITER_ID);
