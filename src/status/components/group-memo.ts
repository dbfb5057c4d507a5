import { memoize } from '../../base/memoize.ts';
import type { ClusterView, GroupView } from '../../sim/aurora/view/view.ts';

let latestKey = '';

/** Sums up what decides whether the machines run, and which of them reach each other. */
const machineKeyOf = memoize(({ hosts, instances, zones }: ClusterView): string => {
  const key = [
    ...[...hosts, ...instances].map((each) => `${each.state} ${each.isolated} ${each.cutFrom}`),
    ...hosts.map(({ patching }) => patching),
    ...zones.map(({ unavailable }) => unavailable),
  ].join(';');
  // Views share one string, which then compares without being read.
  if (key !== latestKey) latestKey = key;
  return latestKey;
});

/**
 * Caches a fact about a protection group. An event changes few groups of a large volume, and the
 * others keep their views. The fact may depend only on its group, on `extraKey`, and on the state
 * and the links of machines and zones.
 */
export function memoizeByGroup<Fact>(
  compute: (view: ClusterView, group: GroupView) => Fact,
  extraKey: (view: ClusterView) => unknown = () => null,
) {
  const cache = new WeakMap<GroupView, { key: string; extra: unknown; fact: Fact }>();
  return (view: ClusterView, group: GroupView): Fact => {
    const [key, extra, cached] = [machineKeyOf(view), extraKey(view), cache.get(group)];
    if (cached?.key === key && cached.extra === extra) return cached.fact;
    const fact = compute(view, group);
    cache.set(group, { key, extra, fact });
    return fact;
  };
}
