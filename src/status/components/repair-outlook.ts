/** Predicts what the control plane does about failed storage nodes if it is only given time. */
import type { ClusterView, GroupView, SegmentView } from '../../sim/aurora/view/view.ts';
import { findHostView, isActiveWriter, isNodeReachable, isNodeRestarting } from './nodes.ts';
import { isControlPlaneUp } from './services.ts';

/** The settings that decide whether a failure is noticed. A view does not have them. */
export interface RepairSettings {
  readonly detectsFailures: boolean;
  readonly hasWrites: boolean;
}

export interface RepairOutlook {
  /** The segments that are being copied, by their old and new storage nodes. */
  readonly copying: readonly {
    readonly from: string;
    readonly to: string;
    readonly doneAtUs: number;
  }[];
  /** The failed nodes whose replacement has yet to start. */
  readonly waiting: readonly string[];
  /** The failed nodes that time does not replace, each with a sentence that says why. */
  readonly blocked: readonly { readonly node: string; readonly reason: string }[];
}

function hasFailed(view: ClusterView, { host, state }: SegmentView): boolean {
  const node = findHostView(view, host);
  if (!node || isNodeRestarting(node) || node.patching) return false;
  // A destroyed node restarts without its segments.
  return !isNodeReachable(node) || state === 'down';
}

function whyGroupIsStuck(view: ClusterView, group: GroupView): string | null {
  if (!isControlPlaneUp(view)) return 'The control plane, which replaces nodes, is down.';
  return group.readsOk
    ? null
    : 'Repair needs a read quorum. The copies that are left could all have missed a commit.';
}

function whyNoSpare(view: ClusterView, group: GroupView, { az }: SegmentView): string | null {
  const running = view.hosts.filter((node) => node.az === az && isNodeReachable(node));
  if (running.some(({ id }) => !group.segments.some(({ host }) => host === id))) return null;
  const isZoneOut = view.zones.some((zone) => zone.az === az && zone.unavailable);
  return `A copy stays in its zone, and AZ ${az} ${isZoneOut ? 'is unavailable' : 'has no spare node'}.`;
}

function whyUnnoticed(
  view: ClusterView,
  group: GroupView,
  { host, scl }: SegmentView,
  { detectsFailures, hasWrites }: RepairSettings,
): string | null {
  if (!detectsFailures) return 'This scenario has failure detection turned off.';
  const isReported =
    findHostView(view, host)?.state === 'lost' || !view.instances.some(isActiveWriter);
  return isReported || hasWrites || scl < group.tail
    ? null
    : 'The writer notices a failed node by its missing acks. Send a write first.';
}

export function repairOutlook(view: ClusterView, settings: RepairSettings): RepairOutlook {
  const copying: RepairOutlook['copying'][number][] = [];
  const waiting = new Set<string>();
  const blocked = new Map<string, string>();
  const members = view.groups.flatMap((group) =>
    group.places.flatMap(({ struck, replacement }, slot) => {
      const segment = group.segments[slot];
      return segment && !struck ? { group, segment, replacement } : [];
    }),
  );
  for (const { group, segment, replacement } of members) {
    const spare = replacement && findHostView(view, replacement.host);
    const stuck = whyGroupIsStuck(view, group);
    if (spare && isNodeReachable(spare) && !stuck) {
      copying.push({ from: segment.host, to: spare.id, doneAtUs: replacement.doneAtUs ?? 0 });
      continue;
    }
    if (!hasFailed(view, segment)) continue;
    const reason =
      stuck ?? whyNoSpare(view, group, segment) ?? whyUnnoticed(view, group, segment, settings);
    if (reason) blocked.set(segment.host, reason);
    else waiting.add(segment.host);
  }
  return {
    copying,
    waiting: [...waiting],
    blocked: [...blocked].map(([node, reason]) => ({ node, reason })),
  };
}

export const canRepair = ({ copying, waiting }: RepairOutlook): boolean =>
  copying.length + waiting.length > 0;
