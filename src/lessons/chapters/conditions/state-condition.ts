import type { ClusterView, GroupView, InstanceView } from '../../../sim/aurora/view/view.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { findInstanceView } from '../../../status/components/nodes.ts';
import type { StateCondition } from './condition.ts';

/**
 * Evaluates a state condition against a view. A condition on a group, segment, node or instance
 * that does not exist is false.
 */
export function evaluateStateCondition(condition: StateCondition, view: ClusterView): boolean {
  switch (condition.check) {
    case 'clock':
      return view.timeUs >= condition.atLeastUs;
    case 'epoch':
      return view.volume.epoch >= condition.atLeast;
    case 'open transactions':
      return countOpenTransactions(view) >= condition.atLeast;
    case 'writes':
      return view.groups[condition.group]?.writesOk === (condition.are === 'possible');
    case 'reads':
      return view.groups[condition.group]?.readsOk === (condition.are === 'possible');
    case 'healthy':
      return view.groups[condition.group]?.healthy === condition.copies;
    case 'undone':
      return findInstanceView(view, condition.instance)?.undoLeft === 0;
    case 'failover':
      return (view.control.failover !== null) === condition.inProgress;
    case 'write sets':
      return countWriteSets(view.groups[condition.group]) === condition.count;
    case 'gap':
      return segmentHasGap(view, condition.segment) === condition.open;
    case 'node':
      return nodeHasState(view, condition.id, condition.is);
    case 'instance':
      return instanceHasRoleOrState(findInstanceView(view, condition.id), condition.is);
    case 'cached':
      return isCached(findInstanceView(view, condition.instance), condition.page) === condition.is;
    case 'lag':
      return (findInstanceView(view, condition.instance)?.lagUs ?? 0) >= condition.atLeastUs;
    case 'spread':
      return isEvenlySpread(view, condition.copies);
    case 'caught-up':
      return findInstanceView(view, condition.instance)?.readPoint === view.volume.vdl;
    case 'waiting':
      return countWaitingCommits(view) >= condition.atLeast;
    case 'commit-waiting':
      return longestCommitWaitUs(view) >= condition.atLeastUs;
    case 'complete':
      return isSegmentComplete(view, condition.segment);
    case 'slow-nodes':
      return view.hosts.filter(({ slow }) => slow).length >= condition.atLeast;
  }
}

/**
 * Returns the number of memberships in which a write needs a quorum. There is more than one during
 * a membership change.
 */
const countWriteSets = (group: GroupView | undefined): number | undefined =>
  group && ('and' in group.write ? group.write.and.length : 1);

function longestCommitWaitUs({ timeUs, instances }: ClusterView): Micros {
  const startTimes = instances.flatMap(({ waitingCommits }) =>
    waitingCommits.map((each) => each.sinceUs),
  );
  return timeUs - Math.min(timeUs, ...startTimes);
}

function isSegmentComplete(view: ClusterView, id: string): boolean {
  const group = view.groups.find(({ segments }) => segments.some((each) => each.id === id));
  const segment = group?.segments.find((each) => each.id === id);
  if (group === undefined || segment === undefined || segment.state !== 'complete') return false;
  return group.segments.every(({ highest }) => segment.scl >= highest);
}

const isEvenlySpread = ({ groups, zones }: ClusterView, copies: number): boolean =>
  groups.every(({ segments }) =>
    zones.every(({ az }) => segments.filter((segment) => segment.az === az).length === copies),
  );

const countWaitingCommits = ({ instances }: ClusterView): number =>
  instances.reduce((sum, instance) => sum + instance.waitingCommits.length, 0);

const countOpenTransactions = ({ transactions }: ClusterView): number =>
  transactions.filter(({ state }) => state === 'active').length;

function segmentHasGap(view: ClusterView, id: string): boolean | undefined {
  const segment = view.groups.flatMap(({ segments }) => segments).find((each) => each.id === id);
  return segment && segment.ahead.length > 0;
}

function nodeHasState(view: ClusterView, id: string, expected: string): boolean {
  const host = view.hosts.find((each) => each.id === id);
  if (expected === 'slow') return host?.slow === true;
  return host?.state === expected;
}

function instanceHasRoleOrState(instance: InstanceView | undefined, expected: string): boolean {
  return instance !== undefined && (instance.role === expected || instance.state === expected);
}

const isCached = (instance: InstanceView | undefined, page: number): boolean | undefined =>
  instance?.cache.some((each) => each.page === page);
