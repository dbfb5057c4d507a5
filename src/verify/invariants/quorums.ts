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

/** Caches the quorums of each membership, because they are needed for every durable record. */
const quorumCache = new WeakMap<Membership, GroupQuorums>();

function quorumsOf({ membership }: WriterGroup): GroupQuorums {
  let quorums = quorumCache.get(membership);
  if (quorums === undefined) {
    quorums = { write: writeQuorumOf(membership), read: readQuorumOf(membership) };
    quorumCache.set(membership, quorums);
  }
  return quorums;
}

/**
 * Returns the write quorum of a protection group, according to the writer's view of its membership.
 */
export const expectedWriteQuorum = (group: WriterGroup): Quorum<SegmentId> =>
  quorumsOf(group).write;

/**
 * Returns the read quorum of a protection group, according to the writer's view of its membership.
 */
export const expectedReadQuorum = (group: WriterGroup): Quorum<SegmentId> => quorumsOf(group).read;
