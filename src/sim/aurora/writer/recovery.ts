import { InvariantError } from '../../engine/assert.ts';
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

/** What was not heard is asked again after this long (protocol choice). */
export const RECOVERY_RETRY_US = 200_000;

/** A membership change can complete a quorum without any new reply, so each retry counts again. */
export const recountsQuorumsOnRetry = ({ settings }: Writer): boolean =>
  engineHasRule(settings.engine, 'recovery recounts quorums');

/** A recovery that wants to follow upon the epoch `expectedEpoch`, and has heard nobody yet. */
export const newRecoveryState = (
  expectedEpoch: number,
  sinceUs: Micros,
  warmCache: WarmCachePoints | null,
): RecoveryState => ({
  expectedEpoch,
  sinceUs,
  warmCache,
  polls: [],
  hasReadQuorums: false,
  points: null,
  range: null,
  isRangeRecorded: false,
  neededPages: [],
  pages: [],
  otherInstances: [],
});

/** The recovery of a writer whose chart says that it is recovering. */
export function requireRecoveryState({ id, recovery }: Writer): RecoveryState {
  if (recovery === null) throw new InvariantError(`${id} is not recovering the volume`);
  return recovery;
}

/** The points of a recovery that is past its poll. */
export function requireRecoveredPoints(writer: Writer): RecoveredPoints {
  const { points } = requireRecoveryState(writer);
  if (points === null) throw new InvariantError(`${writer.id} does not know the points yet`);
  return points;
}

/** Whether an answer counts: a member that is still being filled may lack what is durable. */
const countsTowardReadQuorum = (membership: Membership, segment: SegmentId): boolean => {
  const assignment = findSlotAssignment(membership, segment);
  return assignment?.member === segment || assignment?.replacement?.hydrated === true;
};

/** The answers that the points of a group may be computed from. */
export const eligibleResponses = (
  { membership }: WriterGroup,
  { responses }: GroupRecoveryPoll,
): readonly SegmentRecoveryResponse[] =>
  responses.filter(({ segment }) => countsTowardReadQuorum(membership, segment));

/** Whether a read quorum of the group has answered (SIGMOD'17 §4.3). */
export const hasReadQuorum = (
  { membership }: WriterGroup,
  { responses }: GroupRecoveryPoll,
): boolean =>
  satisfiesQuorum(readQuorumOf(membership), (member) =>
    responses.some(({ segment }) => segment === member),
  );

/** Whether the members for which a predicate holds are a write quorum of the group. */
export const isWriteQuorum = (
  { quorum }: WriterGroup,
  predicate: (member: number) => boolean,
): boolean => satisfiesQuorum(quorum, predicate);
