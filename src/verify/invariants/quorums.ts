import {
  type Membership,
  readQuorumOf,
  writeQuorumOf,
} from '../../sim/aurora/volume/membership.ts';
import type { Quorum } from '../../sim/aurora/volume/quorum.ts';
import type { SegmentId } from '../../sim/aurora/volume/topology.ts';
import type { WriterGroup } from '../../sim/aurora/writer/writer.ts';

interface GroupQuorums {
  readonly write: Quorum<SegmentId>;
  readonly read: Quorum<SegmentId>;
}

/** Asked for with every durable record: kept as long as the membership is. */
const quorumCache = new WeakMap<Membership, GroupQuorums>();

function quorumsOf({ membership }: WriterGroup): GroupQuorums {
  let quorums = quorumCache.get(membership);
  if (quorums === undefined) {
    quorums = { write: writeQuorumOf(membership), read: readQuorumOf(membership) };
    quorumCache.set(membership, quorums);
  }
  return quorums;
}

/** Which sets of segments make a record of the group durable, as the writer sees it. */
export const expectedWriteQuorum = (group: WriterGroup): Quorum<SegmentId> =>
  quorumsOf(group).write;

/** Which sets of segments have to know everything durable. */
export const expectedReadQuorum = (group: WriterGroup): Quorum<SegmentId> => quorumsOf(group).read;
