import type { ClusterView, GroupView } from '../../../sim/aurora/view/view.ts';
import { findHostView, findInstanceView } from '../../../status/components/nodes.ts';
import type { StateCondition } from './condition.ts';

type Check = StateCondition['check'];
type Conditions = { [C in Check]: Extract<StateCondition, { check: C }> };

const CHECKS: { [C in Check]: (view: ClusterView, condition: Conditions[C]) => boolean } = {
  clock: ({ timeUs }, { atLeastUs }) => timeUs >= atLeastUs,
  epoch: ({ volume }, { atLeast }) => volume.epoch >= atLeast,
  'open transactions': ({ transactions }, { atLeast }) =>
    transactions.filter(({ state }) => state === 'active').length >= atLeast,
  writes: ({ groups }, { group, are }) => groups[group]?.writesOk === (are === 'possible'),
  reads: ({ groups }, { group, are }) => groups[group]?.readsOk === (are === 'possible'),
  healthy: ({ groups }, { group, copies }) => groups[group]?.healthy === copies,
  undone: (view, { instance }) => findInstanceView(view, instance)?.undoLeft === 0,
  failover: ({ control }, { inProgress }) => (control.failover !== null) === inProgress,
  'write sets': ({ groups }, { group, count }) => countWriteSets(groups[group]) === count,
  gap: (view, { segment, open }) => segmentHasGap(view, segment) === open,
  node(view, { id, is }) {
    const host = findHostView(view, id);
    return is === 'slow' ? host?.slow === true : host?.state === is;
  },
  instance(view, { id, is }) {
    const instance = findInstanceView(view, id);
    return instance?.role === is || instance?.state === is;
  },
  cached: (view, { instance, page, is }) =>
    findInstanceView(view, instance)?.cache.some((each) => each.page === page) === is,
  lag: (view, { instance, atLeastUs }) =>
    (findInstanceView(view, instance)?.lagUs ?? 0) >= atLeastUs,
  spread: ({ groups, zones }, { copies }) =>
    groups.every(({ segments }) =>
      zones.every(({ az }) => segments.filter((segment) => segment.az === az).length === copies),
    ),
  'caught-up': (view, { instance }) =>
    findInstanceView(view, instance)?.readPoint === view.volume.vdl,
  waiting: (view, { atLeast }) => waitingCommitsOf(view).length >= atLeast,
  'commit-waiting': (view, { atLeastUs }) =>
    waitingCommitsOf(view).some(({ sinceUs }) => view.timeUs - sinceUs >= atLeastUs),
  complete: ({ groups }, { segment }) => groups.some((group) => isCompleteIn(group, segment)),
  'slow-nodes': ({ hosts }, { atLeast }) => hosts.filter(({ slow }) => slow).length >= atLeast,
};

/** A condition on a group, segment, node or instance that does not exist is false. */
export const evaluateStateCondition = <C extends Check>(
  condition: Conditions[C] & { readonly check: C },
  view: ClusterView,
): boolean => CHECKS[condition.check as C](view, condition);

/** There is more than one during a membership change. */
const countWriteSets = (group: GroupView | undefined): number | undefined =>
  group && ('and' in group.write ? group.write.and.length : 1);

function isCompleteIn({ segments }: GroupView, id: string): boolean {
  const segment = segments.find((each) => each.id === id);
  return segment?.state === 'complete' && segments.every(({ highest }) => segment.scl >= highest);
}

const waitingCommitsOf = ({ instances }: ClusterView) =>
  instances.flatMap(({ waitingCommits }) => waitingCommits);

function segmentHasGap(view: ClusterView, id: string): boolean | undefined {
  const segment = view.groups.flatMap(({ segments }) => segments).find((each) => each.id === id);
  return segment && segment.ahead.length > 0;
}
