import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { currentMemberships } from '../../sim/aurora/control/repair-state.ts';
import {
  getControlPlane,
  getInstance,
  getSegment,
  getStorageNode,
  instanceIds,
  type World,
} from '../../sim/aurora/view/view-actors.ts';
import { isFullSegment, membersOf } from '../../sim/aurora/volume/membership.ts';
import { hostOfSegment, type SegmentId } from '../../sim/aurora/volume/topology.ts';
import { isApplicationClient } from '../../sim/database/statements/connections.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { type Micros, seconds } from '../../sim/engine/time.ts';

/** The driver may have to time out at each of 15 replicas, and it notices that at its next read. */
const MAX_UNANSWERED_READS = 32;
const MAX_WAIT_US = seconds(2);

/** Counts the reads that the workload starts without getting any answer, while an instance could give one. */
export class UnansweredReads {
  /** Set once the reads have stopped for too long. */
  stopped: { readonly sinceUs: Micros; readonly instance: ActorId } | null = null;
  #count = 0;
  #sinceUs: Micros = 0;

  observe({ envelope: { message, to }, sent, timeUs }: AuroraEvent, world: World): void {
    // An SQL error, such as a missing table, is an answer too.
    if (message.type === 'REPLY' && isApplicationClient(to)) {
      const isError = message.problem !== null && !message.lost && message.code !== undefined;
      if (message.result?.kind === 'rows' || isError) this.#count = 0;
    }
    if (message.type !== 'TICK' || this.stopped || !sent.some(isRead)) return;
    if (this.#count++ === 0) {
      this.#sinceUs = timeUs;
      return;
    }
    const instance = instanceIds(world).find((id) => canRead(world, id));
    if (instance === undefined) this.#count = 0;
    else if (this.#count > MAX_UNANSWERED_READS && timeUs - this.#sinceUs > MAX_WAIT_US)
      this.stopped = { sinceUs: this.#sinceUs, instance };
  }
}

const isRead = ({ message }: AuroraEvent['envelope']): boolean =>
  message.type === 'SUBMIT' && message.statements[0]?.kind === 'select';

/** True if the instance serves queries, and can fetch any page from a segment that it reaches. */
function canRead(world: World, id: ActorId): boolean {
  const { isolated, blocked, endpoint, cluster } = world.network;
  const { context: instance, state } = getInstance(world, id);
  const control = getControlPlane(world).context;
  if (isolated.includes(id) || instance.epoch !== control.volumeEpoch) return false;
  // A writer whose cache is full of changes that are not durable has no room for another page.
  const isServing =
    instance.role === 'writer'
      ? state === 'open' && id === endpoint && instance.db.waiting.length === 0
      : state === 'following';
  const isUsable = (segment: SegmentId, tail: number): boolean => {
    const host = hostOfSegment(cluster.config, segment);
    const isCut = blocked.some(
      ({ from, to }) => [from, to].includes(id) && [from, to].includes(host),
    );
    if (isCut || isolated.includes(host) || getStorageNode(world, host).state !== 'up')
      return false;
    const { context, state } = getSegment(world, segment);
    return state === 'complete' && context.scl >= tail;
  };
  return (
    isServing &&
    currentMemberships(control.repair).every((membership) => {
      const group = instance.groups.at(membership.group);
      const tail = group && 'durableTail' in group ? group.durableTail : (group?.tail ?? 0);
      return membersOf(membership).some(
        (segment) => isFullSegment(membership, segment) && isUsable(segment, tail),
      );
    })
  );
}
