import type { ClusterModel } from '../../../analysis/cluster-model/model.ts';
import type { ClusterTarget } from '../cluster/display.ts';

export interface MapPage {
  readonly no: number;
  /** An index into `GroupMapData.databases`, or -1 if the page belongs to none of them. */
  readonly database: number;
  readonly chooses: NonNullable<ClusterTarget['chooses']>;
}

export interface GroupMapData {
  /** The pages of each protection group, by the group's ID. */
  readonly groups: readonly (readonly MapPage[])[];
  /** The machines and their segments. The model follows the chosen page's group. */
  readonly cluster: ClusterModel;
  /** False while the volume fills the picture, before its groups move to their nodes. */
  readonly isPlaced: boolean;
  readonly chosen: { readonly group: number; readonly page: number };
  /** The page with the reader's row. */
  readonly ownPage: number | undefined;
  /** The word that the latest write put on the chosen page, and the nodes that have its record. */
  readonly written: { readonly word: string; readonly holders: readonly string[] } | null;
  readonly hasWires: boolean;
  /** The databases whose pages are marked. */
  readonly databases: readonly string[];
}
