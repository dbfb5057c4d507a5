/** The data of the volume map, which has a column per protection group and a lane per database. */
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import type { PageNo } from '../../../sim/database/ids.ts';
import type { GroupCopies } from '../../../status/cluster/group-copies.ts';

export interface DatabaseLane {
  readonly name: string;
  /** The groups in which the database has pages. */
  readonly groups: readonly GroupId[];
}

/** The place of a page that is being written or read. */
export interface LitCell {
  readonly group: GroupId;
  /** Null if only the engine's own pages, such as undo pages, are written in this group. */
  readonly database: string | null;
  readonly state: 'pending' | 'durable' | 'read';
}

/** The way from the drawn request to its storage nodes. */
export interface MapRoute {
  readonly group: GroupId;
  readonly row: { readonly name: string; readonly page: PageNo } | null;
  readonly database: string | null;
  /** The number of other groups that the same statement has written. */
  readonly otherGroupCount: number;
}

export interface VolumeMapModel {
  readonly groups: readonly GroupCopies[];
  readonly lanes: readonly DatabaseLane[];
  readonly cells: readonly LitCell[];
  readonly route: MapRoute | null;
  /** The group to open if none is picked: the step's, the worst off, or the drawn request's. */
  readonly defaultGroup: GroupId;
  readonly pickedGroup: GroupId | null;
  readonly isOpen: boolean;
  /** The group by which the volume has last grown. It is not among `groups` until it has its copies. */
  readonly newGroup: GroupId | null;
  /** The groups without a write quorum. */
  readonly stopped: readonly GroupId[];
  /** The groups that have lost copies, and that one more kill could leave without a write quorum. */
  readonly endangered: readonly GroupId[];
  /** Returns the storage nodes whose death would cost a group its write quorum. */
  criticalNodes(group: GroupId): readonly string[];
}
