import type { RuleId } from '../rules/rule.ts';
import type { Rates } from './failures.ts';
import { byLoss, type Group, groupUnder, has, type Loss, sizeOfSet } from './group.ts';

/** A state of one group and its zones, for all those that differ only in which zone is which. */
interface State {
  readonly zonesDown: number;
  readonly lost: Readonly<Record<Loss, boolean>>;
}

interface Step {
  readonly from: number;
  readonly to: number;
  readonly rate: keyof Rates;
  /** How many nodes, zones or copies would take it there. */
  readonly times: number;
}

/** The first state is the one where everything is well. */
export interface FailureChain {
  readonly zones: number;
  readonly states: readonly State[];
  readonly steps: readonly Step[];
}

/** Zones that are down, and copies that are destroyed. */
interface Damage {
  readonly down: number;
  readonly destroyed: number;
}

/**
 * A copy is rebuilt from a read quorum, in a zone that is up. Where data is lost the backup takes the quorum's place,
 * so that there is a next time.
 */
const canRebuild = (group: Group, { down, destroyed }: Damage): boolean =>
  !group.isLost('reads', down, destroyed) || group.isLost('data', down, destroyed);

type Next = readonly [keyof Rates, Damage];

/** Everything that can happen next, one node, zone or copy at a time. */
function nextOf(group: Group, damage: Damage): readonly Next[] {
  const { down, destroyed } = damage;
  const rebuilds = canRebuild(group, damage);
  const zones = Array.from({ length: group.zones }, (_, zone): Next => {
    const rate = has(down, zone) ? 'zoneBackPerYear' : 'zonePerYear';
    return [rate, { down: down ^ (1 << zone), destroyed }];
  });
  const segments = group.segments.flatMap(({ zone }, segment): readonly Next[] => {
    const after = { down, destroyed: destroyed ^ (1 << segment) };
    if (!has(destroyed, segment)) return [['nodePerYear', after]];
    return rebuilds && !has(down, zone) ? [['repairPerYear', after]] : [];
  });
  return [...zones, ...segments];
}

/** The same for states that are alike: what each zone has, whichever zone it is. */
function nameOf(group: Group, { down, destroyed }: Damage): string {
  const zones = Array.from({ length: group.zones }, (_, zone) => {
    const destroyedKinds = group.segments.flatMap((segment, i) =>
      segment.zone === zone && has(destroyed, i) ? [segment.kind] : [],
    );
    return `${has(down, zone) ? 'down' : 'up'} ${destroyedKinds.toSorted().join(' ')}`;
  });
  return zones.toSorted().join(', ');
}

function build(group: Group): FailureChain {
  const found = new Map<string, number>();
  const damages: Damage[] = [];
  const indexOf = (damage: Damage): number => {
    const name = nameOf(group, damage);
    const index = found.get(name) ?? damages.length;
    if (index === damages.length) {
      found.set(name, index);
      damages.push(damage);
    }
    return index;
  };
  indexOf({ down: 0, destroyed: 0 });
  const steps: Step[] = [];
  // It grows while it is gone through.
  for (const [from, reached] of damages.entries()) {
    const alike = new Map<string, Step>();
    for (const [rate, damage] of nextOf(group, reached)) {
      const to = indexOf(damage);
      const step = alike.get(`${rate} ${to}`);
      alike.set(`${rate} ${to}`, { from, to, rate, times: (step?.times ?? 0) + 1 });
    }
    steps.push(...alike.values());
  }
  const states = damages.map(({ down, destroyed }) => ({
    zonesDown: sizeOfSet(down),
    lost: byLoss((loss) => group.isLost(loss, down, destroyed)),
  }));
  return { zones: group.zones, states, steps };
}

const chainCache = new Map<RuleId, FailureChain>();

/** The Markov chain of one group under a rule. Rates are given to it later: it is the same for all. */
export function chainUnder(rule: RuleId): FailureChain {
  const chain = chainCache.get(rule) ?? build(groupUnder(rule));
  chainCache.set(rule, chain);
  return chain;
}
