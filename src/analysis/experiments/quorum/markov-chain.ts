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

/** A state of one group and its zones, for all those that differ only in which zone is which. */
interface ChainState {
  readonly zonesDown: number;
  readonly lost: Readonly<Record<LossKind, boolean>>;
}

interface Transition {
  readonly from: number;
  readonly to: number;
  readonly rate: keyof AnnualFailureRates;
  /** How many nodes, zones or copies would take it there. */
  readonly multiplicity: number;
}

/** The first state is the one where everything is well. */
export interface FailureMarkovChain {
  readonly zones: number;
  readonly states: readonly ChainState[];
  readonly transitions: readonly Transition[];
}

/** Zones that are down, and copies that are destroyed. */
interface FailureState {
  readonly down: number;
  readonly destroyed: number;
}

/**
 * A copy is rebuilt from a read quorum, in a zone that is up. Where data is lost the backup takes the quorum's place,
 * so that there is a next time.
 */
const canRebuild = (group: ProtectionGroupModel, { down, destroyed }: FailureState): boolean =>
  !group.isLost('reads', down, destroyed) || group.isLost('data', down, destroyed);

type Successor = readonly [keyof AnnualFailureRates, FailureState];

/** Everything that can happen next, one node, zone or copy at a time. */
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

/** The same for states that are alike: what each zone has, whichever zone it is. */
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
  // It grows while it is gone through.
  for (const [from, reached] of failureStates.entries()) {
    const merged = new Map<string, Transition>();
    for (const [rate, state] of successorsOf(group, reached)) {
      const to = indexOf(state);
      const transition = merged.get(`${rate} ${to}`);
      merged.set(`${rate} ${to}`, {
        from,
        to,
        rate,
        multiplicity: (transition?.multiplicity ?? 0) + 1,
      });
    }
    transitions.push(...merged.values());
  }
  const states = failureStates.map(({ down, destroyed }) => ({
    zonesDown: countBits(down),
    lost: mapLossKinds((loss) => group.isLost(loss, down, destroyed)),
  }));
  return { zones: group.zones, states, transitions };
}

const chainCache = new Map<QuorumRuleId, FailureMarkovChain>();

/** The Markov chain of one group under a rule. Rates are given to it later: it is the same for all. */
export function markovChainForRule(rule: QuorumRuleId): FailureMarkovChain {
  const chain = chainCache.get(rule) ?? buildChain(groupModelForRule(rule));
  chainCache.set(rule, chain);
  return chain;
}
