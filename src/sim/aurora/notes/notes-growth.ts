import type { ActorId } from '../../engine/effect.ts';
import type { GroupId } from '../volume/record.ts';
import type { HostId } from '../volume/topology.ts';

/**
 * Notes about volume growth: a protection group is requested, placed, created and adopted
 * (SIGMOD'17 §2.2, '18 §4.1).
 */
export type VolumeGrowthNote =
  /**
   * A new group was requested. `by` is the requesting instance, or null if the user requested it.
   */
  | { readonly type: 'growth-asked'; readonly group: GroupId; readonly by: ActorId | null }
  | {
      readonly type: 'growth-placed';
      readonly group: GroupId;
      /** The storage nodes chosen to host the group's segments, in slot order from a to f. */
      readonly hosts: readonly HostId[];
    }
  /** The volume has reached its maximum size. */
  | { readonly type: 'growth-refused'; readonly groups: number; readonly limit: number }
  /** The group was created, and the geometry epoch was raised to `epoch`. */
  | {
      readonly type: 'group-founded';
      readonly group: GroupId;
      readonly epoch: number;
      readonly segments: number;
      /** The number of groups that are still queued, if there are any. */
      readonly queued?: number;
    }
  /** An instance adopted the new volume geometry. */
  | {
      readonly type: 'geometry-learnt';
      readonly instance: ActorId;
      readonly epoch: number;
      readonly groups: number;
    };
