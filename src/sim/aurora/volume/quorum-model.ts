import type { QuorumModelName } from '../settings/config.ts';
import { hasMutation, type MutationName } from '../settings/mutations.ts';
import { dualQuorum, type Quorum } from './quorum.ts';
import { SLOTS, type Slot } from './topology.ts';

/** A full segment keeps log and pages, a tail keeps log alone (SIGMOD'18 §4.2). */
export type SegmentKind = 'full' | 'tail';

/** What a membership can be under: the models a scenario offers, and two that are broken on purpose. */
export type EffectiveQuorumModel = QuorumModelName | '3/6' | 'full-tail with 3 of any';

interface QuorumMember<M> {
  readonly member: M;
  readonly kind: SegmentKind;
}

/** Which sets of copies make a write durable, and which sets a reader has to hear of. */
interface QuorumModel {
  readonly slots: readonly Slot[];
  /** Places whose segment keeps log alone: one of the two in each zone. */
  readonly tailSlots: readonly Slot[];
  write<M>(members: readonly QuorumMember<M>[]): Quorum<M>;
  /** The dual of the write expression, unless something else is given. */
  read?<M>(members: readonly QuorumMember<M>[]): Quorum<M>;
}

const memberIds = <M>(members: readonly QuorumMember<M>[]): readonly M[] =>
  members.map(({ member }) => member);

/** So many of all members, however many these are. */
const thresholdModel = (k: number, slots: readonly Slot[]): QuorumModel => ({
  slots,
  tailSlots: [],
  write: (members) => ({ k, of: memberIds(members) }),
});

/** 4 of any 6, or all 3 full ones (SIGMOD'18 §4.2). */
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

/** The model a scenario asks for, or the broken one that a mutation puts in its place. */
export function effectiveQuorumModel(
  name: QuorumModelName,
  mutations: readonly MutationName[],
): EffectiveQuorumModel {
  if (name === '4/6' && hasMutation(mutations, 'three-writes')) return '3/6';
  if (name === 'full-tail' && hasMutation(mutations, 'three-of-any-with-tails'))
    return 'full-tail with 3 of any';
  return name;
}

/** The places that a group begins with under a model: as many as the model has copies. */
export const slotsOfModel = (model: EffectiveQuorumModel): readonly Slot[] => MODELS[model].slots;

/** Whether a place keeps pages and log, or the log alone (SIGMOD'18 §4.2). */
export const segmentKindOf = (model: EffectiveQuorumModel, slot: Slot): SegmentKind =>
  MODELS[model].tailSlots.includes(slot) ? 'tail' : 'full';

/** Sets of members that make a write durable (SIGMOD'17 §2.1, '18 §4). */
export const modelWriteQuorum = <M>(
  model: EffectiveQuorumModel,
  members: readonly QuorumMember<M>[],
): Quorum<M> => MODELS[model].write(members);

/** Sets of members of which one at least has every durable record. */
export function modelReadQuorum<M>(
  model: EffectiveQuorumModel,
  members: readonly QuorumMember<M>[],
): Quorum<M> {
  const { read, write } = MODELS[model];
  return read === undefined ? dualQuorum(write(members)) : read(members);
}
