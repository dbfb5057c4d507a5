import type { Rect } from '../../drawing/display-list.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { ClusterTarget, FrameDisplay } from '../display.ts';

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
  /** In an opened writer, the area that its count of acks takes. */
  readonly countBox: Rect | null;
  /** True on a phone, where the card takes the whole width. */
  readonly isNarrow: boolean;
}

/** The inside of the opened machine, laid out for one moment. */
export interface InteriorDrawing {
  /** Draws what changes only with an event. */
  draw(pen: Pen): void;
  /** Draws what moves between events. */
  drawMotion(pen: Pen, display: FrameDisplay): void;
  readonly targets: readonly ClusterTarget[];
  readonly boxes: Readonly<Record<string, Rect>>;
  readonly description: string;
}
