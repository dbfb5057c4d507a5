import { InvariantError } from '../../engine/assert.ts';
import { Vector } from '../../engine/containers/vector.ts';
import { arm, type Effect } from '../../engine/effect.ts';
import { signal } from '../../engine/signal.ts';
import type { Micros } from '../../engine/time.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { findSlotAssignment, type Membership, readQuorumOf } from '../volume/membership.ts';
import { satisfiesQuorum } from '../volume/quorum.ts';
import type { RecoveredPoints } from '../volume/recovery-points.ts';
import type { SegmentId } from '../volume/topology.ts';
import type {
  GroupRecoveryPoll,
  RecoveryState,
  SegmentRecoveryResponse,
  WarmCachePoints,
} from './recovery-state.ts';
import type { Writer, WriterGroup } from './writer.ts';

/** How long recovery waits before it retries unanswered requests (protocol choice). */
export const RECOVERY_RETRY_US = 200_000;

export const armRecoveryRetry = (): Effect =>
  arm('recovery', RECOVERY_RETRY_US, signal('RECOVERY_AGAIN'));

/**
 * True if this engine version rechecks the quorums on every retry. The recheck is needed because a
 * membership change can complete a quorum without any new response.
 */
export const recountsQuorumsOnRetry = ({ settings }: Writer): boolean =>
  engineHasRule(settings.engine, 'recovery recounts quorums');

/** Returns the initial state of a recovery that will claim the epoch after `expectedEpoch`. */
export const newRecoveryState = (
  expectedEpoch: number,
  sinceUs: Micros,
  warmCache: WarmCachePoints | null,
): RecoveryState => ({
  expectedEpoch,
  sinceUs,
  warmCache,
  polls: Vector.of([]),
  hasReadQuorums: false,
  points: null,
  range: null,
  isRangeRecorded: false,
  neededPages: [],
  pages: [],
  otherInstances: [],
});

/** Returns the writer's recovery state. Throws if the writer is not recovering. */
export function requireRecoveryState({ id, recovery }: Writer): RecoveryState {
  if (recovery === null) throw new InvariantError(`${id} is not recovering the volume`);
  return recovery;
}

/** Returns the recovered consistency points. Throws if the polling phase has not finished. */
export function requireRecoveredPoints(writer: Writer): RecoveredPoints {
  const { points } = requireRecoveryState(writer);
  if (points === null) throw new InvariantError(`${writer.id} does not know the points yet`);
  return points;
}

/**
 * True if a segment's response counts toward the read quorum. A segment that is still hydrating
 * does not count, because it may lack durable records.
 */
const countsTowardReadQuorum = (membership: Membership, segment: SegmentId): boolean => {
  const assignment = findSlotAssignment(membership, segment);
  return assignment?.member === segment || assignment?.replacement?.hydrated === true;
};

/** Returns the responses that may be used to compute a group's consistency points. */
export const eligibleResponses = (
  { membership }: WriterGroup,
  { responses }: GroupRecoveryPoll,
): readonly SegmentRecoveryResponse[] =>
  responses.filter(({ segment }) => countsTowardReadQuorum(membership, segment));

/** True if a read quorum of the group has responded (SIGMOD'17 §4.3). */
export const hasReadQuorum = (
  { membership }: WriterGroup,
  { responses }: GroupRecoveryPoll,
): boolean =>
  satisfiesQuorum(readQuorumOf(membership), (member) =>
    responses.some(({ segment }) => segment === member),
  );

export function everyGroupSatisfies(
  { groups }: Writer,
  polls: Vector<GroupRecoveryPoll>,
  predicate: (group: WriterGroup, poll: GroupRecoveryPoll) => boolean,
): boolean {
  return polls.every((each, id) => {
    const group = groups.at(id);
    return group === undefined || predicate(group, each);
  });
}
