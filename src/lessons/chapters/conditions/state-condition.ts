import type {
  ClusterView,
  GroupView,
  HostView,
  InstanceView,
} from '../../../sim/aurora/view/view.ts';
import { findHostView, findInstanceView } from '../../../status/components/nodes.ts';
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
      return (
        view.transactions.filter(({ state }) => state === 'active').length >= condition.atLeast
      );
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
      return nodeHasState(findHostView(view, condition.id), condition.is);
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
      return waitingCommitsOf(view).length >= condition.atLeast;
    case 'commit-waiting':
      return waitingCommitsOf(view).some(
        ({ sinceUs }) => view.timeUs - sinceUs >= condition.atLeastUs,
      );
    case 'complete':
      return isSegmentComplete(view, condition.segment);
    case 'slow-nodes':
      return view.hosts.filter(({ slow }) => slow).length >= condition.atLeast;
  }
}

/** There is more than one during a membership change. */
const countWriteSets = (group: GroupView | undefined): number | undefined =>
  group && ('and' in group.write ? group.write.and.length : 1);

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

const waitingCommitsOf = ({ instances }: ClusterView) =>
  instances.flatMap(({ waitingCommits }) => waitingCommits);

function segmentHasGap(view: ClusterView, id: string): boolean | undefined {
  const segment = view.groups.flatMap(({ segments }) => segments).find((each) => each.id === id);
  return segment && segment.ahead.length > 0;
}

const nodeHasState = (host: HostView | undefined, expected: string): boolean =>
  expected === 'slow' ? host?.slow === true : host?.state === expected;

const instanceHasRoleOrState = (instance: InstanceView | undefined, expected: string): boolean =>
  instance?.role === expected || instance?.state === expected;

const isCached = (instance: InstanceView | undefined, page: number): boolean | undefined =>
  instance?.cache.some((each) => each.page === page);
