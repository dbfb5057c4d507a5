/** The data that the picture draws when each storage node is a tile, and each of its copies a square. */
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import type { Micros } from '../../../sim/engine/time.ts';

/**
 * What a square says about one copy of a protection group.
 * - `awaited`, `pending` and `durable`: the drawn write is on its way to it, on its disk, or durable.
 * - `down`: it is out of reach. `destroyed`: its data is gone. `corrupted`: it has a corrupt page.
 * - `no quorum`: it is up, but its group cannot take writes.
 * - `source` and `target`: a repair copies from it, or into it. `rebuilt`: that repair ended recently.
 * - `behind`: it is fetching the redo that it missed. `new`: the volume has just grown by its group.
 */
export type CopyState =
  | 'idle'
  | 'awaited'
  | 'pending'
  | 'durable'
  | 'down'
  | 'destroyed'
  | 'corrupted'
  | 'no quorum'
  | 'source'
  | 'target'
  | 'rebuilt'
  | 'behind'
  | 'new';

export interface CopyModel {
  readonly id: string;
  readonly group: GroupId;
  readonly state: CopyState;
  readonly isPicked: boolean;
}

export interface CopyAddress {
  readonly node: string;
  readonly segment: string;
}

export interface RepairModel {
  readonly from: CopyAddress;
  readonly to: CopyAddress;
  /** The fraction copied so far. */
  readonly copied: number;
  /** Returns that fraction for a frame between this event and the next. */
  copiedAt(shownUs: Micros): number;
}

export interface VolumeModel {
  /** Each storage node's copies, by its ID. A replacement comes after the node's first copies. */
  readonly copies: ReadonlyMap<string, readonly CopyModel[]>;
  readonly groupCount: number;
  /** The group of the drawn write, or null under load, when writes go to many at once. */
  readonly writtenGroup: GroupId | null;
  /** The group whose nodes are outlined in place of the write's, while the volume grows. */
  readonly landedGroup: GroupId | null;
  readonly pickedGroup: GroupId | null;
  readonly groupsWithoutQuorum: readonly GroupId[];
  readonly repairs: readonly RepairModel[];
  /** Returns the databases that have pages in a group. It walks their B-trees, so it is not cheap. */
  databasesIn(group: GroupId): readonly string[];
}
