import { actorDisplayName } from '../../sim/aurora/narration/actor-name.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { INITIAL_WRITER_ID } from '../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../sim/engine/effect.ts';

/** A machine as it is called now: the writer by its part. */
export const currentDisplayName = ({ instances }: ClusterView, id: ActorId): string =>
  actorDisplayName(id, instances.find(({ role }) => role === 'writer')?.id ?? INITIAL_WRITER_ID);
