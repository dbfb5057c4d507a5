/** The state of the writer, and of the storage nodes that it may wait for. */
import type { ClusterView, InstanceView } from '../../sim/aurora/view/view.ts';
import { satisfiesQuorum } from '../../sim/aurora/volume/quorum.ts';
import {
  currentWriter,
  findRecoveringInstance,
  isActiveWriter,
  isNodeReachable,
  isNodeRestarting,
} from '../components/nodes.ts';
import { among, reachableSegments } from './reachability.ts';

/** `instance` is the writer or, during recovery, the instance that is about to become the writer. */
type WriterStatus =
  | { readonly state: 'writing' | 'recovering' | 'restarting'; readonly instance: InstanceView }
  | { readonly state: 'unavailable'; readonly instance: InstanceView | undefined };

/** True if each group has a write quorum that neither has a newer epoch nor can get one from a recovery. */
function isUnfenced(view: ClusterView, writer: InstanceView): boolean {
  const rivals = view.instances.filter(
    ({ state, isolated }) => state === 'recovering' && !isolated,
  );
  return view.groups.every((group) => {
    const unfenced = reachableSegments(view, group, writer).filter(
      ({ host, epochs }) =>
        epochs.volume <= writer.epoch && rivals.every(({ cutFrom }) => cutFrom.includes(host)),
    );
    return satisfiesQuorum(group.write, among(unfenced));
  });
}

/** A diagnosis asks for the writer once per group. */
const unfencedViews = new WeakMap<ClusterView, boolean>();

/** True if clients still use a writer that is being replaced, and it commits as before. */
export function keepsOldWriter(view: ClusterView): boolean {
  const writer = currentWriter(view);
  if (writer?.role !== 'zombie' || !isNodeReachable(writer)) return false;
  const keeps = unfencedViews.get(view) ?? isUnfenced(view, writer);
  unfencedViews.set(view, keeps);
  return keeps;
}

/** A writer that cannot be fenced, and that clients still use, is no zombie to them. */
export const asClientsSeeIt = (view: ClusterView, instance: InstanceView): InstanceView =>
  instance === currentWriter(view) && keepsOldWriter(view)
    ? { ...instance, role: 'writer' }
    : instance;

export function classifyWriter(view: ClusterView): WriterStatus {
  const instance = currentWriter(view);
  if (instance && (isActiveWriter(instance) || keepsOldWriter(view)))
    return { state: 'writing', instance };
  const recovering = findRecoveringInstance(view);
  if (recovering) return { state: 'recovering', instance: recovering };
  if (instance && isNodeRestarting(instance)) return { state: 'restarting', instance };
  return { state: 'unavailable', instance };
}

const RECENT_COMMIT_US = 100_000;

/** True if the instance has just confirmed a commit, so a wait on it does not stop all writes. */
export const isCommitting = ({ timeUs }: ClusterView, { lastCommitUs }: InstanceView): boolean =>
  lastCommitUs !== undefined && timeUs - lastCommitUs < RECENT_COMMIT_US;

export const restartingHostIds = ({ hosts }: ClusterView): readonly string[] =>
  hosts.filter(isNodeRestarting).map(({ id }) => id);
