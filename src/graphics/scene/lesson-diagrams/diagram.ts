import type { ClusterTarget, FrameDisplay } from '../cluster/display.ts';
import type { Rect } from '../drawing/display-list.ts';
import type { Picture } from '../drawing/picture.ts';
import type { QuestionViewport } from './question-viewport.ts';

/**
 * A picture with the bounding boxes of its entities, by key. Transitions use the boxes to animate
 * entities that two pictures share.
 */
export interface DiagramPicture extends Picture<ClusterTarget> {
  readonly boxes: Readonly<Record<string, Rect>>;
}

/** Renders one frame. A layer that is returned as the same object as before is not repainted. */
export type DiagramRenderer<Data> = (
  data: Data,
  viewport: QuestionViewport,
  display: FrameDisplay,
) => DiagramPicture;
