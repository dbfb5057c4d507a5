import type { Point, Rect } from '../../drawing/display-list.ts';
import type { Route } from '../../drawing/route.ts';

/** The parts of a model that decide where things go. Equal shapes give equal layouts. */
export interface ClusterShape {
  readonly zones: readonly ZoneShape[];
  readonly writerId: string | null;
  readonly openedId: string | null;
  /** `ClusterModel.pinnedId`, or null if every instance fits, so that it cannot affect the layout. */
  readonly pinnedId: string | null;
  /** Among tiles, the nodes that have a wire from the writer. Their wires keep apart. */
  readonly wiredIds?: readonly string[];
  /** The zone that needs space for the button that adds a replica. */
  readonly offerAz?: string | undefined;
  readonly hasClient: boolean;
  readonly hasLine?: boolean;
  /** True if there must be space for the followed row's values. */
  readonly hasValues: boolean;
  readonly hasCount: boolean;
  /** The machines whose pages the step is about. Other details give way to those pages. */
  readonly pageSubjects: readonly string[];
  /** The instances that have a line below their title. */
  readonly aliasedIds?: readonly string[];
  readonly hasRestoredVolume: boolean;
  readonly disk: 'pages' | 'segments' | 'nothing';
  /** The number of segments that each row must have space for, or 0 to show as many as fit. */
  readonly segmentCount: number;
  readonly hasSpans: boolean;
  /** The number of columns that must all be shown, or null to show as many as fit. */
  readonly columnCount: number | null;
  /** True if a node's row has no `disk` and no `magnifier`, and its log takes their space. */
  readonly isLogOnly: boolean;
  /** The reader's word, if the rows may give it a column. */
  readonly word?: {
    readonly text: string;
    readonly nodes: readonly string[];
    readonly hasAxis: boolean;
  } | null;
}

export interface ZoneShape {
  readonly az: string;
  readonly instances: readonly string[];
  readonly nodes: readonly string[];
}

/** The horizontal positions that all zones share, and the space above and below them. */
export interface Frame {
  /** True on a phone, where the client goes above the zones and a row has two lines. */
  readonly isNarrow: boolean;
  /** True if there is a second line of labels above the zones. */
  readonly hasUpperLine: boolean;
  /** True if an opened machine needs the height, so that the other rows and the margins are minimal. */
  readonly isTight: boolean;
  /** False if only the machine `openedId` is drawn, which needs no column headings. */
  readonly hasHeadings: boolean;
  readonly area: Rect;
  /** The bounds of the three bands together. */
  readonly bands: Rect;
  /** A phone has no margin for the waiting commits, so they get a line above the headings. */
  readonly lineBox?: Rect;
  readonly instanceX: number;
  readonly instanceW: number;
  /** The width of the lane beside the replicas, in which the writer's redo stream runs. */
  readonly lanePx: number;
  readonly nodeX: number;
  readonly nodeW: number;
}

export interface ZonePlace {
  readonly az: string;
  readonly band: Rect;
  /** The zone's name and power icon. */
  readonly label: Rect;
  /** The center of the menu's icon. In a narrow label, it takes the power icon's place. */
  readonly menu?: Point;
  /** The button that adds a replica. */
  readonly replicaSlot?: Rect | null;
  /** The chip that counts the instances that do not fit. */
  readonly overflow: { readonly box: Rect; readonly ids: readonly string[] } | null;
}

export interface MachinePlace {
  readonly id: string;
  readonly kind: 'node' | 'instance';
  readonly box: Rect;
  readonly isOpen: boolean;
  /** The line of the name, and that of the note. The note is null if there is no space for it. */
  readonly name: Rect;
  readonly namePx: number;
  readonly note: Rect | null;
  /** The line below an instance's title, if it has one and there is space. */
  readonly alias?: Rect;
  /** The centers of the power icon and the magnifier. Each is null if it does not fit. */
  readonly power: Point | null;
  readonly magnifier: Point | null;
  /** The center of the menu's icon. Only the sandbox has menus. */
  readonly menu?: Point | null;
}

export interface NodePlace extends MachinePlace {
  /** The line on which the log's records are centered, and the size of one record. */
  readonly logY: number;
  readonly record: { readonly w: number; readonly h: number };
  /** The area for its pages or segments. */
  readonly disk: Rect | null;
  /** The page of the followed row, within `disk`. */
  readonly valuePage?: Rect;
  /** The place of the page that it has built in memory, after the log. A narrow row has none. */
  readonly memory?: Rect;
  /** The strip below the page and the log, in which a record comes in and a page leaves. */
  readonly lane?: Rect;
}

export interface InstancePlace extends MachinePlace {
  /** The line of cached pages. */
  readonly pages: Rect | null;
  /** The page of the followed row, and the area for its labels. They take the place of `pages`. */
  readonly value?: { readonly page: Rect; readonly text: Rect | null };
  /** The area of the writer's count. */
  readonly count: Rect | null;
  /** On a phone, the count's words run under both the page and the hexagon. */
  readonly countLine?: Rect;
}

/** The LSN columns, which are the same in every row. */
export interface LogColumns {
  readonly firstX: number;
  readonly pitch: number;
  /** The number of columns in view. */
  readonly count: number;
  readonly left: number;
  readonly right: number;
  /** The columns of the pages on disk, before the logs, and of those in memory, after them. */
  readonly page?: Pick<Rect, 'x' | 'w'>;
  readonly memory?: Pick<Rect, 'x' | 'w'>;
  /** The width that the logs' oldest end has given to the reader's word. */
  readonly cededPx?: number;
}

export interface ClusterLayout extends Frame {
  readonly zones: readonly ZonePlace[];
  readonly nodes: ReadonlyMap<string, NodePlace>;
  readonly instances: ReadonlyMap<string, InstancePlace>;
  readonly services: ReadonlyMap<string, Rect>;
  readonly writerId: string | null;
  readonly columns: LogColumns;
  readonly wordColumn?: Pick<Rect, 'x' | 'w'>;
  /** True if a row has its name above its log. */
  readonly hasStackedRows: boolean;
  /** Set if the storage nodes are tiles. It returns the route from any machine to one of them. */
  readonly routeToTile?: (from: MachinePlace, tile: MachinePlace) => Route;
}
