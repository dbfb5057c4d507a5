/** The state of the writer, and of the storage nodes that it may wait for. */
import type { ClusterView, InstanceView } from '../../sim/aurora/view/view.ts';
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
