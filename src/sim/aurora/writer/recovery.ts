import { InvariantError } from '../../engine/assert.ts';
import type { Micros } from '../../engine/time.ts';
import { playsBy } from '../settings/engine-version.ts';
import { type Membership, placeOf, readSet } from '../volume/membership.ts';
import { satisfies } from '../volume/quorum.ts';
import type { Recovered } from '../volume/recovery-points.ts';
import type { SegmentId } from '../volume/topology.ts';
import type { GroupPoll, Recovery, SegmentRecoveryResponse, Warm } from './recovery-state.ts';
import type { Writer, WriterGroup } from './writer.ts';

/** What was not heard is asked again after this long (protocol choice). */
export const RECOVERY_AGAIN_US = 200_000;

/** A membership change can complete a quorum without any new reply, so each retry counts again. */
export const recountsQuorums = ({ settings }: Writer): boolean =>
  playsBy(settings.engine, 'recovery recounts quorums');

/** A recovery that wants to follow upon the epoch `expected`, and has heard nobody yet. */
export const newRecovery = (expected: number, sinceUs: Micros, warm: Warm | null): Recovery => ({
  expected,
  sinceUs,
  warm,
  polls: [],
  isEnough: false,
  found: null,
  range: null,
  isRecorded: false,
  neededPages: [],
  pages: [],
  others: [],
});

/** The recovery of a writer whose chart says that it is recovering. */
export function recoveryOf({ id, recovery }: Writer): Recovery {
  if (recovery === null) throw new InvariantError(`${id} is not recovering the volume`);
  return recovery;
}

/** The points of a recovery that is past its poll. */
export function foundBy(writer: Writer): Recovered {
  const { found } = recoveryOf(writer);
  if (found === null) throw new InvariantError(`${writer.id} does not know the points yet`);
  return found;
}

/** Whether an answer counts: a member that is still being filled may lack what is durable. */
const counts = (membership: Membership, segment: SegmentId): boolean => {
  const place = placeOf(membership, segment);
  return place?.member === segment || place?.replacement?.hydrated === true;
};

/** The answers that the points of a group may be computed from. */
export const eligibleResponses = (
  { membership }: WriterGroup,
  { responses }: GroupPoll,
): readonly SegmentRecoveryResponse[] =>
  responses.filter(({ segment }) => counts(membership, segment));

/** Whether a read quorum of the group has answered (SIGMOD'17 §4.3). */
export const hasReadQuorum = ({ membership }: WriterGroup, { responses }: GroupPoll): boolean =>
  satisfies(readSet(membership), (member) => responses.some(({ segment }) => segment === member));

/** Whether the members for which a predicate holds are a write quorum of the group. */
export const isWriteQuorum = (
  { quorum }: WriterGroup,
  holds: (member: number) => boolean,
): boolean => satisfies(quorum, holds);
