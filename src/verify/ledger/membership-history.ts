import {
  findSlotAssignment,
  type Membership,
  writeQuorumOf,
} from '../../sim/aurora/volume/membership.ts';
import { satisfiesQuorum } from '../../sim/aurora/volume/quorum.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { parseSegmentId, type SegmentId, SLOTS } from '../../sim/aurora/volume/topology.ts';
import type { Lsn } from '../../sim/database/ids.ts';

/** What a new member has to hold, and whether a writer counts it already. */
interface JoiningMember {
  readonly lsn: Lsn;
  readonly isAdopted: boolean;
}

/** Who kept each group when, as the control plane decided it, and who has recorded that. */
export class MembershipHistory {
  /** How many groups there are, and the geometry epoch that this makes. */
  groupCount: number;
  geometryEpoch = 1;
  readonly #decided = new Map<GroupId, Membership[]>();
  readonly #recordedEpochs = new Map<SegmentId, number>();
  readonly #joining = new Map<SegmentId, JoiningMember>();

  constructor(groupCount: number) {
    this.groupCount = groupCount;
  }

  /** A configuration is decided: what is durable by then the members it adds have to get. */
  onDecided(membership: Membership, durableLsn: Lsn): void {
    const history = this.#decided.get(membership.group) ?? [];
    this.#decided.set(membership.group, [...history, membership]);
    for (const segment of addedSegments(membership))
      if (!this.#joining.has(segment))
        this.#joining.set(segment, { lsn: durableLsn, isAdopted: false });
  }

  /**
   * A writer goes by a configuration from now on: until now records became durable without the members
   * that it adds. What becomes durable from now on has a write quorum without the old members, too.
   */
  onAdopted(membership: Membership, durableLsn: Lsn): void {
    for (const segment of addedSegments(membership)) {
      const joining = this.#joining.get(segment);
      if (joining === undefined || joining.isAdopted) continue;
      this.#joining.set(segment, { lsn: Math.max(joining.lsn, durableLsn), isAdopted: true });
    }
  }

  /** What was durable when a member joined; undefined for those that were there from the start. */
  durableLsnAtJoin(segment: SegmentId): Lsn | undefined {
    return this.#joining.get(segment)?.lsn;
  }

  onRecorded(segment: SegmentId, epoch: number): void {
    this.#recordedEpochs.set(segment, Math.max(epoch, this.#recordedEpochs.get(segment) ?? 0));
  }

  /** Whether nobody can need a segment: a write quorum goes by members without it, or it never was one. */
  canErase(segment: SegmentId): boolean {
    const { group, member } = parseSegmentId(segment);
    const decided = this.#decided.get(group) ?? [];
    const last = decided.findLastIndex((each) => findSlotAssignment(each, segment) !== undefined);
    const isInitialMember = SLOTS.some((slot) => slot === member);
    // A host that was asked to found a group and did not answer in time was never one of its members.
    if (last === -1 && (!isInitialMember || decided.length > 0 || group >= this.groupCount))
      return true;
    return decided.slice(last + 1).some((membership) => {
      const hasRecorded = (id: SegmentId): boolean =>
        (this.#recordedEpochs.get(id) ?? 0) >= membership.epoch;
      return satisfiesQuorum(writeQuorumOf(membership), hasRecorded);
    });
  }
}

const addedSegments = ({ places }: Membership): readonly SegmentId[] =>
  places.flatMap(({ replacement }) => replacement?.segment ?? []);
