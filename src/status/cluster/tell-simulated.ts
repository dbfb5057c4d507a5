import type { ClusterStatus, StatusContext } from './contract.ts';
import { suggestSegmentRestore } from './help.ts';
import { reachable } from './tell-copies.ts';

const CALLED = {
  'replica-failure': 'a replica failure',
  'disk-failure': 'a disk failure',
  'disk-congestion': 'disk congestion',
} as const;

/** A fault that a query has asked for, and that ends by itself; null where there is none, or writes wait for another. */
export function describeInjectedFault({
  view,
  asker,
  group,
  lack,
}: StatusContext): ClusterStatus | null {
  const all = view.simulated ?? [];
  const fault = all.find(({ is }) => is === 'disk-failure') ?? (lack === 0 ? all[0] : undefined);
  if (!fault) return null;
  const seconds = Math.ceil((fault.untilUs - view.timeUs) / 1_000_000);
  const segmentsText = group.healthy < group.copies ? `${reachable(group)} ` : '';
  return {
    headline: `Writes ${lack > 0 ? 'are blocked' : 'continue'}. A query injected ${CALLED[fault.is]}.`,
    why: `${segmentsText}The fault ends within ${seconds} s.`,
    action: suggestSegmentRestore(view, asker),
    isHalted: lack > 0,
    awaits: true,
  };
}
