/** The data of the volume map, which has a column per protection group and a lane per database. */
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import type { PageNo } from '../../../sim/database/ids.ts';
import type { GroupCopies } from '../../../status/cluster/group-copies.ts';

export interface DatabaseLane {
  readonly name: string;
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

/** A lesson's own label at a column, and further cells to light. */
export interface MapNote {
  readonly group: GroupId;
  /** From the longest to the shortest. */
  readonly wordings: readonly string[];
  readonly cells?: readonly LitCell[];
}

export interface VolumeMapModel {
  readonly groups: readonly GroupCopies[];
  readonly lanes: readonly DatabaseLane[];
  readonly cells: readonly LitCell[];
  readonly route: MapRoute | null;
  readonly note: MapNote | undefined;
  /** The group to open if none is picked: the step's, the worst off, or the drawn request's. */
  readonly defaultGroup: GroupId;
  readonly pickedGroup: GroupId | null;
  readonly isOpen: boolean;
  readonly isPickable: boolean;
  /** The number of columns that the map has space for. */
  readonly placeCount: number;
  /** The groups by which the volume has just grown. */
  readonly newGroups: readonly GroupId[];
  /** True while another group is getting its copies. It is not among `groups` yet. */
  readonly isAdding: boolean;
  /** True if the picture is about `newGroups`, instead of a request. */
  readonly showsGrowth: boolean;
  readonly stopped: readonly GroupId[];
  /** The groups that have lost copies, and that one more kill could leave without a write quorum. */
  readonly endangered: readonly GroupId[];
  /** Returns the storage nodes whose death would cost a group its write quorum. */
  criticalNodes(group: GroupId): readonly string[];
}
