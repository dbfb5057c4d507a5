import {
  type Membership,
  readQuorumOf,
  writeQuorumOf,
} from '../../sim/aurora/volume/membership.ts';
import type { Quorum } from '../../sim/aurora/volume/quorum.ts';
import type { SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { WriterGroup } from '../../sim/aurora/writer/writer.ts';

interface Sets {
  readonly write: Quorum<SegmentId>;
  readonly read: Quorum<SegmentId>;
}

/** Asked for with every durable record: kept as long as the membership is. */
const quorumCache = new WeakMap<Membership, Sets>();

function setsOf({ membership }: WriterGroup): Sets {
  let sets = quorumCache.get(membership);
  if (sets === undefined) {
    sets = { write: writeQuorumOf(membership), read: readQuorumOf(membership) };
    quorumCache.set(membership, sets);
  }
  return sets;
}

/** Which sets of segments make a record of the group durable, as the writer sees it. */
export const writeSetOf = (group: WriterGroup): Quorum<SegmentId> => setsOf(group).write;

/** Which sets of segments have to know everything durable. */
export const readSetOf = (group: WriterGroup): Quorum<SegmentId> => setsOf(group).read;
