/** Predicts what the control plane does about failed storage nodes if it is only given time. */
import type { ClusterView, GroupView, HostView, SegmentView } from '../../sim/aurora/view/view.ts';
import type { ReplacementView } from '../../sim/aurora/volume/control-views.ts';
import { satisfiesQuorum } from '../../sim/aurora/volume/quorum.ts';
import { memoizeByGroup } from './group-memo.ts';
import { findHostView, isActiveWriter, isNodeReachable, isNodeRestarting } from './nodes.ts';
import { canGroupServeReads } from './segment-lag.ts';
import { isControlPlaneUp } from './services.ts';

/** The settings that decide whether a failure is noticed. A view does not have them. */
export interface RepairSettings {
  readonly detectsFailures: boolean;
  readonly hasWrites: boolean;
  /** True if the control plane checks every node, so that a failure needs no write to be noticed. */
  readonly checksNodes?: boolean | undefined;
}

/** Why time alone does not replace a node. */
export type RepairObstacle =
  | { readonly kind: 'no-control-plane' | 'no-read-quorum' | 'unseen-commits' | 'cut-links' }
  | { readonly kind: 'zone-unavailable' | 'no-spare'; readonly az: string }
  | { readonly kind: 'detection-off' | 'unnoticed' };

interface BlockedRepair {
  readonly node: string;
  readonly obstacle: RepairObstacle;
  /** True if a spare has already started to copy. */
  readonly hasBegun: boolean;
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
  readonly blocked: readonly BlockedRepair[];
}

function hasFailed(view: ClusterView, { host, state }: SegmentView): boolean {
  const node = findHostView(view, host);
  if (!node || isNodeRestarting(node) || node.patching) return false;
  // A destroyed node restarts without its segments.
  return !isNodeReachable(node) || state === 'down';
}

/**
 * A new copy must reach the highest LSN that may be durable. The control plane cannot determine that
 * LSN while the silent members form a write quorum of the membership before the change. With a read
 * quorum up, that takes a rule whose quorums do not overlap.
 */
function mayHaveUnseenCommits(view: ClusterView, { write, segments, places }: GroupView): boolean {
  return satisfiesQuorum(
    write,
    (member) =>
      places.some(
        ({ replacement }) => replacement?.member === member && replacement.awaitsReports,
      ) || segments.some((each) => each.member === member && hasFailed(view, each)),
  );
}

function findGroupObstacle(view: ClusterView, group: GroupView): RepairObstacle | null {
  if (!group.readsOk) return { kind: 'no-read-quorum' };
  return mayHaveUnseenCommits(view, group) ? { kind: 'unseen-commits' } : null;
}

/** A spare asks a running full member for each part, so it needs that link in both directions. */
function isCutFromSources(
  view: ClusterView,
  { segments, places }: GroupView,
  spare: HostView,
): boolean {
  const sources = segments
    .filter((each, slot) => slot < places.length && each.kind === 'full' && !hasFailed(view, each))
    .flatMap(({ host }) => findHostView(view, host) ?? []);
  return (
    sources.length > 0 &&
    sources.every(({ id, cutFrom }) => cutFrom.includes(spare.id) || spare.cutFrom.includes(id))
  );
}

function findSpareObstacle(
  view: ClusterView,
  group: GroupView,
  { az }: SegmentView,
): RepairObstacle | null {
  const running = view.hosts.filter((node) => node.az === az && isNodeReachable(node));
  const spares = running.filter(({ id }) => !group.segments.some(({ host }) => host === id));
  if (spares.some((spare) => !isCutFromSources(view, group, spare))) return null;
  if (spares.length > 0) return { kind: 'cut-links' };
  const isZoneOut = view.zones.some((zone) => zone.az === az && zone.unavailable);
  return { kind: isZoneOut ? 'zone-unavailable' : 'no-spare', az };
}

function findDetectionObstacle(
  view: ClusterView,
  group: GroupView,
  { host, scl }: SegmentView,
  { detectsFailures, hasWrites, checksNodes }: RepairSettings,
): RepairObstacle | null {
  if (!detectsFailures) return { kind: 'detection-off' };
  const isReported =
    checksNodes ||
    findHostView(view, host)?.state === 'lost' ||
    !view.instances.some(isActiveWriter);
  return isReported || hasWrites || scl < group.tail ? null : { kind: 'unnoticed' };
}

/** Once the members have reported, a copy needs only one node to copy from. */
const canFinish = (view: ClusterView, group: GroupView, copy: ReplacementView): boolean =>
  !copy.awaitsReports && canGroupServeReads(view, group);

/**
 * Returns the members that have failed, or that a running spare is replacing, each with the obstacle
 * that storage itself presents.
 */
export const groupRepairs = memoizeByGroup((view, group) =>
  group.places.flatMap(({ struck, replacement }, slot) => {
    const segment = group.segments[slot];
    const spare = replacement && findHostView(view, replacement.host);
    const copy = spare && isNodeReachable(spare) ? replacement : null;
    if (!segment || struck || !(copy || hasFailed(view, segment))) return [];
    const obstacle = findStorageObstacle(view, group, segment, copy);
    return { group, segment, replacement, copy, obstacle };
  }),
);

function findStorageObstacle(
  view: ClusterView,
  group: GroupView,
  segment: SegmentView,
  copy: ReplacementView | null,
): RepairObstacle | null {
  const spare = copy && findHostView(view, copy.host);
  if (spare && !copy.hydrated && isCutFromSources(view, group, spare)) return { kind: 'cut-links' };
  if (copy) return canFinish(view, group, copy) ? null : findGroupObstacle(view, group);
  return findGroupObstacle(view, group) ?? findSpareObstacle(view, group, segment);
}

/** Without `settings`, every failure counts as noticed. */
export function repairOutlook(view: ClusterView, settings?: RepairSettings): RepairOutlook {
  const copying: RepairOutlook['copying'][number][] = [];
  const waiting = new Set<string>();
  const blocked = new Map<string, BlockedRepair>();
  const outage = isControlPlaneUp(view) ? null : ({ kind: 'no-control-plane' } as const);
  for (const repair of view.groups.flatMap((group) => groupRepairs(view, group))) {
    const { group, segment, copy } = repair;
    const node = segment.host;
    const obstacle =
      outage ??
      repair.obstacle ??
      (!copy && settings && findDetectionObstacle(view, group, segment, settings));
    if (obstacle) blocked.set(node, { node, obstacle, hasBegun: copy !== null });
    else if (copy) copying.push({ from: node, to: copy.host, doneAtUs: copy.doneAtUs ?? 0 });
    else waiting.add(node);
  }
  return { copying, waiting: [...waiting], blocked: [...blocked.values()] };
}

export const canRepair = ({ copying, waiting }: RepairOutlook): boolean =>
  copying.length + waiting.length > 0;
