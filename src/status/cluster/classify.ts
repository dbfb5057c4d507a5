/**
 * Classifies the state of the writer and of storage. The workbench's status line
 * (`describeClusterStatus`) and the landing page's captions both start from these states, and each
 * adds its own detail and wording. This file is part of the initial bundle, so it contains no
 * display text.
 */
import type { ClusterView, GroupView, InstanceView } from '../../sim/aurora/view/view.ts';
import {
  currentWriter,
  findRecoveringInstance,
  isActiveWriter,
  isNodeRestarting,
} from '../components/nodes.ts';

/** `instance` is the writer or, during recovery, the instance that is about to become the writer. */
type WriterStatus =
  | { readonly state: 'writing' | 'recovering' | 'restarting'; readonly instance: InstanceView }
  | { readonly state: 'unavailable'; readonly instance: InstanceView | undefined };

export function classifyWriter(view: ClusterView): WriterStatus {
  const instance = currentWriter(view);
  if (instance && isActiveWriter(instance)) return { state: 'writing', instance };
  const recovering = findRecoveringInstance(view);
  if (recovering) return { state: 'recovering', instance: recovering };
  if (instance && isNodeRestarting(instance)) return { state: 'restarting', instance };
  return { state: 'unavailable', instance };
}

const RECENT_COMMIT_US = 100_000;

/** True if the instance has just confirmed a commit, so a wait on it does not stop all writes. */
export const isCommitting = ({ timeUs }: ClusterView, { lastCommitUs }: InstanceView): boolean =>
  lastCommitUs !== undefined && timeUs - lastCommitUs < RECENT_COMMIT_US;

/** Returns the IDs of the storage nodes that are restarting. */
export const restartingHostIds = ({ hosts }: ClusterView): readonly string[] =>
  hosts.filter(isNodeRestarting).map(({ id }) => id);

/**
 * Classifies the health of a protection group's storage. If any node is restarting, the result is
 * `restarting` even without a quorum, because the restart may restore it. `hasQuorum` defaults to
 * the group's write quorum status; override it to account for partitions between the writer and
 * storage.
 */
export function classifyStorage(
  view: ClusterView,
  group: GroupView,
  hasQuorum = group.writesOk,
): 'restarting' | 'no-quorum' | 'degraded' | 'healthy' {
  if (view.hosts.some(isNodeRestarting)) return 'restarting';
  if (!hasQuorum) return 'no-quorum';
  return group.healthy < group.copies ? 'degraded' : 'healthy';
}
