import type { Rect } from '../../drawing/display-list.ts';

/** The space that the cluster's layout gives to the inside of an opened machine. */
export interface InteriorFrame {
  /** The whole card. Its outline, name, status, power icon and close button are already drawn. */
  readonly box: Rect;
  /** The card below its header. */
  readonly body: Rect;
  /** The free part of the header, between the name and the close button. */
  readonly header: Rect;
  /**
   * The x coordinate of each column of the other nodes' logs, or null for a column that is out of
   * view. An opened node lines its own log up with them, unless it takes the whole width.
   */
  readonly columnXs: readonly (number | null)[];
  /** The center of the other nodes' pages. */
  readonly pagesX: number;
  /** The y coordinate at which the writer's wire meets an opened node. */
  readonly portY: number;
  /** In an opened writer, the area that its count of acks takes. */
  readonly countBox: Rect | null;
  /** True on a phone, where the card takes the whole width. */
  readonly isNarrow: boolean;
}
