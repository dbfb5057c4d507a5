import { memoize } from '../../../base/memoize.ts';
import type { Lsn } from '../../database/ids.ts';
import type { ClusterConfig } from '../settings/config.ts';
import type { Quorum } from './quorum.ts';
import {
  type EffectiveQuorumModel,
  effectiveQuorumModel,
  modelReadQuorum,
  modelWriteQuorum,
  type SegmentKind,
  segmentKindOf,
  slotsOfModel,
} from './quorum-model.ts';
import type { GroupId } from './record.ts';
import {
  type HostId,
  hostIds,
  initialHostOf,
  type SegmentId,
  SLOTS,
  type Slot,
  segmentId,
} from './topology.ts';

/**
 * Why a segment is being replaced: it does not respond (`suspected`), or its disk is overloaded
 * (`hot`). See SIGMOD'17 §2.3.
 */
export type ReplaceReason = 'suspected' | 'hot';

/** A segment that is being added to replace a member (SIGMOD'18 §4.1). */
export interface Replacement {
  readonly segment: SegmentId;
  readonly reason: ReplaceReason;
  /**
   * An upper bound on the group's durable LSN at the time the segment joined, or null until that
   * bound is known.
   */
  readonly joinedAt: Lsn | null;
  /**
   * True once the segment has its base pages and all records up to `joinedAt`. Only then does it
   * count for reads.
   */
  readonly hydrated: boolean;
}

/** A quorum slot, its current member and any replacement for that member. */
export interface SlotAssignment {
  readonly slot: Slot;
  readonly kind: SegmentKind;
  readonly member: SegmentId;
  readonly replacement: Replacement | null;
}

/** The quorum model that a group is changing to, and the slots that will be excluded from it. */
export interface QuorumChange {
  readonly model: EffectiveQuorumModel;
  readonly away: readonly Slot[];
}

/**
 * The segments of a protection group in one membership epoch. It is immutable: each step of a
 * change creates a new membership with the next epoch (SIGMOD'18 §4.1).
 */
export interface Membership {
  readonly group: GroupId;
  readonly epoch: number;
  readonly model: EffectiveQuorumModel;
  readonly places: readonly SlotAssignment[];
  /** The slots excluded from the quorum because their AZ was dropped after a long outage. */
  readonly away: readonly Slot[];
  readonly towards: QuorumChange | null;
  /** The number of member names used so far, which determines the next member's name. */
  readonly named: number;
}

type QuorumSettings = Pick<ClusterConfig, 'quorumModel' | 'mutations'>;

const initialMembershipsOf = memoize((_: QuorumSettings): Membership[] => []);

/** All callers with the same settings get the same object, and so share its quorums. */
export function initialMembership(settings: QuorumSettings, group: GroupId): Membership {
  const memberships = initialMembershipsOf(settings);
  memberships[group] ??= newMembership(settings, group);
  return memberships[group];
}

function newMembership({ quorumModel, mutations }: QuorumSettings, group: GroupId): Membership {
  const model = effectiveQuorumModel(quorumModel, mutations);
  const places = slotsOfModel(model).map((slot) => ({
    slot,
    kind: segmentKindOf(model, slot),
    member: segmentId(group, slot),
    replacement: null,
  }));
  return { group, epoch: 1, model, places, away: [], towards: null, named: SLOTS.length };
}

/** Returns the segments that each host stores at the start of a run, in group order. */
export const initialSegmentsByHost = memoize(
  (config: ClusterConfig): ReadonlyMap<HostId, readonly SegmentId[]> => {
    const byHost = new Map(hostIds(config.hostsPerZone).map((host) => [host, [] as SegmentId[]]));
    for (let group = 0; group < config.groups; group++)
      for (const { slot, member } of initialMembership(config, group).places)
        byHost.get(initialHostOf(config, group, slot))?.push(member);
    return byHost;
  },
);

/**
 * Returns all of the group's segments: the current members in slot order, then the replacements.
 */
export function membersOf({ places }: Membership): readonly SegmentId[] {
  const members = places.map(({ member }) => member);
  for (const { replacement } of places) if (replacement !== null) members.push(replacement.segment);
  return members;
}

/**
 * Returns the slot in which a segment is the member or the replacement, or undefined if the segment
 * is not in the group.
 */
export const findSlotAssignment = (
  { places }: Membership,
  id: SegmentId,
): SlotAssignment | undefined =>
  places.find(({ member, replacement }) => member === id || replacement?.segment === id);

/**
 * Counts the slots whose member or hydrated replacement satisfies `predicate`. Ignores the slots in
 * `away` and replacements that are still hydrating.
 */
export function countSlotsWhere(
  { places, away }: Membership,
  predicate: (id: SegmentId) => boolean,
): number {
  let count = 0;
  for (const { slot, member, replacement } of places) {
    if (away.includes(slot)) continue;
    if (predicate(member) || (replacement?.hydrated === true && predicate(replacement.segment)))
      count++;
  }
  return count;
}

/** True if the segment stores pages as well as the log, so it can serve page reads. */
export const isFullSegment = (membership: Membership, id: SegmentId): boolean =>
  findSlotAssignment(membership, id)?.kind === 'full';

/**
 * True if `one` has a later epoch than `other`, or the same epoch and more hydrated replacements.
 */
export function isNewerMembership(one: Membership, other: Membership): boolean {
  if (one.epoch !== other.epoch) return one.epoch > other.epoch;
  return countHydrated(one) > countHydrated(other);
}

const countHydrated = ({ places }: Membership): number =>
  places.reduce((count, { replacement }) => count + (replacement?.hydrated === true ? 1 : 0), 0);

/**
 * Returns the sets of segments that make a write durable. During a replacement, every combination
 * of old and new members needs its own write quorum, so the write survives whether the change is
 * completed or canceled (SIGMOD'18 §4.1).
 */
export const writeQuorumOf = (membership: Membership): Quorum<SegmentId> =>
  segmentQuorumsOf(membership).write;

/**
 * Returns the sets of segments that together hold every durable record. During a replacement, a
 * read quorum of any combination of old and new members is enough (SIGMOD'18 §4.1).
 *
 * A replacement counts only once it is hydrated (protocol choice). With an empty new member, 10 of
 * the 450 pairs of minimal write and read sets would not overlap.
 */
export const readQuorumOf = (membership: Membership): Quorum<SegmentId> =>
  segmentQuorumsOf(membership).read;

/**
 * Returns the write quorum over indexes into `membersOf`. The writer uses this form to count acks.
 */
export const writeQuorumByIndex = (membership: Membership): Quorum<number> =>
  indexedQuorumsOf(membership).write;

interface Quorums<Member> {
  readonly write: Quorum<Member>;
  readonly read: Quorum<Member>;
}

/**
 * Caches quorum expressions by `shapeKey`. A volume can have very many groups, so groups with the
 * same structure share their expressions.
 */
const quorumsByShape = new Map<string, Quorums<number>>();

function indexedQuorumsOf(membership: Membership): Quorums<number> {
  const shape = shapeKey(membership);
  let quorums = quorumsByShape.get(shape);
  if (quorums === undefined) {
    quorums = { write: buildWriteQuorum(membership), read: buildReadQuorum(membership) };
    quorumsByShape.set(shape, quorums);
  }
  return quorums;
}

/** Groups with the same key have the same quorums, apart from their members' names. */
export function shapeKey({ model, places, away, towards }: Membership): string {
  let marks = '';
  for (const { slot, kind, replacement } of places) {
    marks += kind === 'tail' ? slot.toUpperCase() : slot;
    if (replacement !== null) marks += replacement.hydrated ? '+' : '?';
  }
  const next = towards === null ? '' : `${towards.model}-${towards.away.join('')}`;
  return `${model} ${marks} -${away.join('')} ${next}`;
}

interface Candidate {
  readonly slot: Slot;
  readonly kind: SegmentKind;
  readonly member: number;
  readonly countsForReads: boolean;
}

/**
 * Returns the candidates for each slot: its member and any replacement, identified by their indexes
 * in `membersOf`.
 */
function candidatesOf({ places }: Membership): readonly (readonly Candidate[])[] {
  let nextIndex = places.length;
  return places.map(({ slot, kind, replacement }, index) => {
    const old: Candidate = { slot, kind, member: index, countsForReads: true };
    if (replacement === null) return [old];
    return [old, { slot, kind, member: nextIndex++, countsForReads: replacement.hydrated }];
  });
}

/** Returns every way to choose one candidate per slot, in lexicographic order. */
function combinations(
  choices: readonly (readonly Candidate[])[],
): readonly (readonly Candidate[])[] {
  return choices.reduce<readonly (readonly Candidate[])[]>(
    (prefixes, choice) => prefixes.flatMap((prefix) => choice.map((each) => [...prefix, each])),
    [[]],
  );
}

const excludeSlots = (
  candidates: readonly Candidate[],
  away: readonly Slot[],
): readonly Candidate[] => candidates.filter(({ slot }) => !away.includes(slot));

function buildWriteQuorum(membership: Membership): Quorum<number> {
  const { model, away, towards } = membership;
  const all = combinations(candidatesOf(membership));
  const sets = all.map((members) => modelWriteQuorum(model, excludeSlots(members, away)));
  if (towards !== null)
    sets.push(
      ...all.map((members) => modelWriteQuorum(towards.model, excludeSlots(members, towards.away))),
    );
  return combineQuorums(sets, (and) => ({ and }));
}

/**
 * Builds the read quorum from the current model only. A pending model does not count for reads
 * until the change completes.
 */
function buildReadQuorum(membership: Membership): Quorum<number> {
  const { model, away } = membership;
  const hydrated = candidatesOf(membership).map((choice) =>
    choice.filter(({ countsForReads }) => countsForReads),
  );
  const sets = combinations(hydrated).map((members) =>
    modelReadQuorum(model, excludeSlots(members, away)),
  );
  return combineQuorums(sets, (or) => ({ or }));
}

function combineQuorums(
  sets: readonly Quorum<number>[],
  join: (sets: readonly Quorum<number>[]) => Quorum<number>,
): Quorum<number> {
  const [only] = sets;
  return sets.length === 1 && only !== undefined ? only : join(sets);
}

/** Returns the quorums over segment IDs instead of member indexes. The result is cached. */
const segmentQuorumsOf = memoize((membership: Membership): Quorums<SegmentId> => {
  const { write, read } = indexedQuorumsOf(membership);
  const members = membersOf(membership);
  return { write: toSegmentQuorum(write, members), read: toSegmentQuorum(read, members) };
});

function toSegmentQuorum(quorum: Quorum<number>, names: readonly SegmentId[]): Quorum<SegmentId> {
  if ('k' in quorum)
    return { k: quorum.k, of: quorum.of.map((index) => names[index] as SegmentId) };
  if ('and' in quorum) return { and: quorum.and.map((part) => toSegmentQuorum(part, names)) };
  return { or: quorum.or.map((part) => toSegmentQuorum(part, names)) };
}
