import type { ClusterTarget, FrameDisplay } from '../cluster/display.ts';
import type { ShownSubject } from '../cluster/subject/find.ts';
import type { Rect } from '../drawing/display-list.ts';
import type { Picture } from '../drawing/picture.ts';
import type { QuestionViewport } from './question-viewport.ts';

/** A slider that a picture draws. The screen lays a control over it. */
export interface PictureSlider {
  readonly box: Rect;
  readonly label: string;
  readonly value: number;
  readonly valueText: string;
  /** The values at which the picture's data changes, in ascending order. The arrow keys visit them. */
  readonly stops: readonly number[];
  /** The values that Page Up and Page Down visit, if they skip some stops. */
  readonly majorStops?: readonly number[];
  /** Returns the value at a share of the box's width. */
  valueAt(share: number): number;
}

/**
 * A picture with the bounding boxes of its entities, by key. Transitions use the boxes to animate
 * entities that two pictures share.
 */
export interface DiagramPicture extends Picture<ClusterTarget> {
  readonly boxes: Readonly<Record<string, Rect>>;
  readonly slider?: PictureSlider;
  readonly subject?: ShownSubject | undefined;
}

interface DiagramDisplay extends FrameDisplay {
  /** The value of the picture's slider while it is dragged. The data may lag, up to the next stop. */
  readonly draggedValue?: number | undefined;
}

/** Renders one frame. A layer that is returned as the same object as before is not repainted. */
export type DiagramRenderer<Data> = (
  data: Data,
  viewport: QuestionViewport,
  display: DiagramDisplay,
) => DiagramPicture;
