import type { QuorumModelName } from '../settings/config.ts';
import { hasMutation, type MutationName } from '../settings/mutations.ts';
import { dualQuorum, type Quorum } from './quorum.ts';
import { SLOTS, type Slot } from './topology.ts';

/** A full segment stores the log and pages; a tail segment stores only the log (SIGMOD'18 §4.2). */
export type SegmentKind = 'full' | 'tail';

/** The quorum models that a scenario can select, plus two deliberately broken ones. */
export type EffectiveQuorumModel = QuorumModelName | '3/6' | 'full-tail with 3 of any';

interface QuorumMember<M> {
  readonly member: M;
  readonly kind: SegmentKind;
}

/** Defines which sets of segments form a write quorum and which form a read quorum. */
interface QuorumModel {
  readonly slots: readonly Slot[];
  /** The slots that hold tail (log-only) segments. The full/tail model has one in each AZ. */
  readonly tailSlots: readonly Slot[];
  write<M>(members: readonly QuorumMember<M>[]): Quorum<M>;
  /** Defaults to the dual of the write quorum. */
  read?<M>(members: readonly QuorumMember<M>[]): Quorum<M>;
}

const memberIds = <M>(members: readonly QuorumMember<M>[]): readonly M[] =>
  members.map(({ member }) => member);

/** Returns a model in which any `k` members form a write quorum. */
const thresholdModel = (k: number, slots: readonly Slot[]): QuorumModel => ({
  slots,
  tailSlots: [],
  write: (members) => ({ k, of: memberIds(members) }),
});

/** A write quorum is any 4 of the 6 segments, or all 3 full segments (SIGMOD'18 §4.2). */
const fullTailModel: QuorumModel = {
  slots: SLOTS,
  tailSlots: ['b', 'd', 'f'],
  write: (members) => {
    const full = memberIds(members.filter(({ kind }) => kind === 'full'));
    return {
      or: [
        { k: 4, of: memberIds(members) },
        { k: full.length, of: full },
      ],
    };
  },
};

const MODELS: Readonly<Record<EffectiveQuorumModel, QuorumModel>> = {
  '4/6': thresholdModel(4, SLOTS),
  '3/4': thresholdModel(3, ['a', 'b', 'c', 'd']),
  '2/3': thresholdModel(2, ['a', 'c', 'e']),
  '6/6': thresholdModel(6, SLOTS),
  'full-tail': fullTailModel,
  '3/6': { ...thresholdModel(3, SLOTS), read: (members) => ({ k: 3, of: memberIds(members) }) },
  'full-tail with 3 of any': {
    ...fullTailModel,
    read: (members) => ({ k: 3, of: memberIds(members) }),
  },
};

/**
 * Returns the scenario's quorum model, or its broken variant if a mutation (a deliberate protocol
 * bug) selects one.
 */
export function effectiveQuorumModel(
  name: QuorumModelName,
  mutations: readonly MutationName[],
): EffectiveQuorumModel {
  if (name === '4/6' && hasMutation(mutations, 'three-writes')) return '3/6';
  if (name === 'full-tail' && hasMutation(mutations, 'three-of-any-with-tails'))
    return 'full-tail with 3 of any';
  return name;
}

/** Returns the slots that a group starts with under a model, one per copy. */
export const slotsOfModel = (model: EffectiveQuorumModel): readonly Slot[] => MODELS[model].slots;

/** Returns whether a slot holds a full segment or a log-only tail segment (SIGMOD'18 §4.2). */
export const segmentKindOf = (model: EffectiveQuorumModel, slot: Slot): SegmentKind =>
  MODELS[model].tailSlots.includes(slot) ? 'tail' : 'full';

/** Returns the sets of members that make a write durable (SIGMOD'17 §2.1, '18 §4). */
export const modelWriteQuorum = <M>(
  model: EffectiveQuorumModel,
  members: readonly QuorumMember<M>[],
): Quorum<M> => MODELS[model].write(members);

/** Returns the sets of members that together hold every durable record. */
export function modelReadQuorum<M>(
  model: EffectiveQuorumModel,
  members: readonly QuorumMember<M>[],
): Quorum<M> {
  const { read, write } = MODELS[model];
  return read === undefined ? dualQuorum(write(members)) : read(members);
}
