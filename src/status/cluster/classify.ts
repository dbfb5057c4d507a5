/** The state of the writer, and the availability that the metrics plot without building a view. */
import type { ClusterView, InstanceView } from '../../sim/aurora/view/view.ts';
import type { HealthView } from '../../sim/aurora/view/view-health.ts';
import { findLeastHealthyGroup } from '../components/groups.ts';
import {
  currentWriter,
  findRecoveringInstance,
  isActiveWriter,
  isNodeRestarting,
  isUp,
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
 * The availability of reads or writes:
 * - `available`: they can proceed.
 * - `blocked`: they are blocked until a failed component recovers.
 * - `lost`: for writes, a group has no read quorum, so the durable point cannot be determined. For
 *   reads, a group has no reachable full segment.
 */
type AvailabilityLevel = 'available' | 'blocked' | 'lost';

/** The availability of the whole volume, which is that of its least available group. */
export interface VolumeAvailability {
  readonly writes: AvailabilityLevel;
  readonly reads: AvailabilityLevel;
  /** The least healthy protection group. */
  readonly worst: {
    readonly group: number;
    readonly healthy: number;
    readonly copies: number;
  } | null;
  /** What blocks writes apart from the health of the segments, or null if nothing does. */
  readonly stallReason: 'no writer' | 'too few acks' | null;
}

function levelOf(isLost: boolean, isBlocked: boolean): AvailabilityLevel {
  if (isLost) return 'lost';
  return isBlocked ? 'blocked' : 'available';
}

/** `lacksAcks` is true if the writer has reported a lost write quorum, which a view does not show. */
export function classifyAvailability(view: HealthView, lacksAcks: boolean): VolumeAvailability {
  const { groups, instances } = view;
  const worst = findLeastHealthyGroup(view);
  const isPartitioned = groups.some(({ writesOk, health }) => writesOk && health === 'writes wait');
  const ackStall = lacksAcks || isPartitioned ? 'too few acks' : null;
  const stallReason = instances.some(isActiveWriter) ? ackStall : 'no writer';
  return {
    writes: levelOf(
      worst?.health === 'data at risk',
      stallReason !== null || groups.some(({ writesOk }) => !writesOk),
    ),
    reads: levelOf(!groups.every(({ servesPages }) => servesPages), !instances.some(isUp)),
    worst: worst && { group: worst.id, healthy: worst.healthy, copies: worst.copies },
    stallReason,
  };
}
