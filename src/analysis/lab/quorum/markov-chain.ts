import { groups } from 'd3-array';
import type { QuorumRuleId } from '../rules/quorum-rule.ts';
import type { AnnualFailureRates } from './failure-rates.ts';
import {
  countBits,
  groupModelForRule,
  hasBit,
  type LossKind,
  mapLossKinds,
  type ProtectionGroupModel,
} from './group-model.ts';

/**
 * A state of one protection group and its zones. States that differ only by a permutation of the
 * zones are merged into one.
 */
interface ChainState {
  readonly zonesDown: number;
  readonly lost: Readonly<Record<LossKind, boolean>>;
}

interface Transition {
  readonly from: number;
  readonly to: number;
  readonly rate: keyof AnnualFailureRates;
  /** The number of nodes, zones or segments that can trigger it. It multiplies the rate. */
  readonly multiplicity: number;
}

/** The continuous-time Markov chain of one protection group. State 0 is the fully healthy state. */
export interface FailureMarkovChain {
  readonly zones: number;
  readonly states: readonly ChainState[];
  readonly transitions: readonly Transition[];
}

/** Bitmasks of the zones that are down and the segments that are destroyed. */
interface FailureState {
  readonly down: number;
  readonly destroyed: number;
}

/**
 * True if the group's destroyed segments can be rebuilt, which normally requires a read quorum.
 * After data loss, they are assumed to be restored from a backup, so that the chain can return to
 * the healthy state.
 */
const canRebuild = (group: ProtectionGroupModel, { down, destroyed }: FailureState): boolean =>
  !group.isLost('reads', down, destroyed) || group.isLost('data', down, destroyed);

type Successor = readonly [keyof AnnualFailureRates, FailureState];

/**
 * Returns every state reachable by the failure or recovery of one zone or segment, with the name of
 * the rate that applies.
 */
function successorsOf(group: ProtectionGroupModel, state: FailureState): readonly Successor[] {
  const { down, destroyed } = state;
  const isRebuildable = canRebuild(group, state);
  const zones = Array.from({ length: group.zones }, (_, zone): Successor => {
    const rate = hasBit(down, zone) ? 'zoneBackPerYear' : 'zonePerYear';
    return [rate, { down: down ^ (1 << zone), destroyed }];
  });
  const segments = group.segments.flatMap(({ zone }, segment): readonly Successor[] => {
    const after = { down, destroyed: destroyed ^ (1 << segment) };
    if (!hasBit(destroyed, segment)) return [['nodePerYear', after]];
    return isRebuildable && !hasBit(down, zone) ? [['repairPerYear', after]] : [];
  });
  return [...zones, ...segments];
}

/** Returns a key that is equal for states that differ only by a permutation of the zones. */
function canonicalKey(group: ProtectionGroupModel, { down, destroyed }: FailureState): string {
  const zones = Array.from({ length: group.zones }, (_, zone) => {
    const destroyedKinds = group.segments.flatMap((segment, i) =>
      segment.zone === zone && hasBit(destroyed, i) ? [segment.kind] : [],
    );
    return `${hasBit(down, zone) ? 'down' : 'up'} ${destroyedKinds.toSorted().join(' ')}`;
  });
  return zones.toSorted().join(', ');
}

function buildChain(group: ProtectionGroupModel): FailureMarkovChain {
  const indexByKey = new Map<string, number>();
  const failureStates: FailureState[] = [];
  const indexOf = (state: FailureState): number => {
    const key = canonicalKey(group, state);
    const index = indexByKey.get(key) ?? failureStates.length;
    if (index === failureStates.length) {
      indexByKey.set(key, index);
      failureStates.push(state);
    }
    return index;
  };
  indexOf({ down: 0, destroyed: 0 });
  const transitions: Transition[] = [];
  // This is a breadth-first search: `indexOf` appends newly found states to the array during the
  // iteration.
  for (const [from, reached] of failureStates.entries()) {
    const successors = successorsOf(group, reached).map(([rate, state]) => ({
      from,
      to: indexOf(state),
      rate,
    }));
    for (const [, same] of groups(successors, ({ rate, to }) => `${rate} ${to}`))
      if (same[0]) transitions.push({ ...same[0], multiplicity: same.length });
  }
  const states = failureStates.map(({ down, destroyed }) => ({
    zonesDown: countBits(down),
    lost: mapLossKinds((loss) => group.isLost(loss, down, destroyed)),
  }));
  return { zones: group.zones, states, transitions };
}

const chainCache = new Map<QuorumRuleId, FailureMarkovChain>();

/**
 * Returns the cached Markov chain of one group under a rule. Transitions refer to rates by name, so
 * one chain serves all failure rates.
 */
export function markovChainForRule(rule: QuorumRuleId): FailureMarkovChain {
  const chain = chainCache.get(rule) ?? buildChain(groupModelForRule(rule));
  chainCache.set(rule, chain);
  return chain;
}
