import { EMPTY } from '../../engine/containers/arrays.ts';
import type { Delivery, Message, Rule } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import type { DiskRequest } from '../messages/messages.ts';
import type { HostId, SegmentId } from '../volume/topology.ts';

export interface QueuedDiskJob {
  readonly request: DiskRequest;
  readonly sinceUs: Micros;
}

/** The state of a storage node: its segments and the disk that they share (SIGMOD'17 §5). */
export interface StorageNode {
  readonly id: HostId;
  readonly segments: readonly SegmentId[];
  /** Pending reads and writes in FIFO order. The first one is in progress. */
  readonly queue: readonly QueuedDiskJob[];
  /** Low-priority jobs, which run one at a time while the disk is not busy. */
  readonly background: readonly QueuedDiskJob[];
  /** True while background work is deferred in favor of reads and writes. */
  readonly deferring: boolean;
  /** True while reads and writes are throttled because background work is overdue. */
  readonly throttling: boolean;
  /**
   * Faults injected or cleared while the node was restarting. They take effect once the node is up.
   */
  readonly deferredSignals: readonly HostFaultSignal[];
  /**
   * The segments that have not caught up since the node restarted for a patch, or null if no patch
   * is in progress.
   */
  readonly patching: readonly SegmentId[] | null;
}

export type NodeRule<M extends Message> = Rule<StorageNode, Delivery<M>>;

export type HostFaultSignal = 'SLOW' | 'NORMAL' | 'ISOLATE' | 'CONNECT';

export const newStorageNode = (id: HostId, segments: readonly SegmentId[]): StorageNode => ({
  id,
  segments,
  queue: EMPTY,
  background: EMPTY,
  deferring: false,
  throttling: false,
  deferredSignals: [],
  patching: null,
});

/**
 * Returns a shallow copy. The fields are listed because this runs for every disk job and an object
 * spread is about 20 times slower in V8.
 */
export const cloneStorageNode = (node: StorageNode): Mutable<StorageNode> => ({
  id: node.id,
  segments: node.segments,
  queue: node.queue,
  background: node.background,
  deferring: node.deferring,
  throttling: node.throttling,
  deferredSignals: node.deferredSignals,
  patching: node.patching,
});
