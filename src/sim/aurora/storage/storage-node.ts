import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import type { DiskRequest } from '../messages/messages.ts';
import type { HostId, SegmentId } from '../volume/topology.ts';

/** A job that waits for the disk. */
export interface QueuedDiskJob {
  readonly request: DiskRequest;
  readonly sinceUs: Micros;
}

/** A storage host: power, and the disk that all its segments share (SIGMOD'17 §5). */
export interface StorageNode {
  readonly id: HostId;
  readonly segments: readonly SegmentId[];
  /** Reads and writes, first in, first out; the head is on the disk. */
  readonly queue: readonly QueuedDiskJob[];
  /** What can wait: done one by one while the disk has little else to do. */
  readonly background: readonly QueuedDiskJob[];
  /** Background work was put off, because of reads and writes. */
  readonly deferring: boolean;
  /** Reads and writes are slowed down, because background work waited too long. */
  readonly throttling: boolean;
  /** What was done to it while it was starting: it takes effect once there is something to slow down or cut off. */
  readonly deferredSignals: readonly HostFaultSignal[];
  /** Segments that are not complete again since it was taken down for a patch; null when it was not. */
  readonly patching: readonly SegmentId[] | null;
}

export type HostFaultSignal = 'SLOW' | 'NORMAL' | 'ISOLATE' | 'CONNECT';

/** A host with nothing to do. */
export const newStorageNode = (id: HostId, segments: readonly SegmentId[]): StorageNode => ({
  id,
  segments,
  queue: [],
  background: [],
  deferring: false,
  throttling: false,
  deferredSignals: [],
  patching: null,
});

/** Written out: a spread costs V8 twenty times as much, and the disk is busy. */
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
