import type { ClusterModel } from '../../../../analysis/cluster-model/model.ts';
import type { Rect } from '../../drawing/display-list.ts';
import type { Pen } from '../../drawing/pen.ts';
import type { ClusterTarget, FrameDisplay } from '../display.ts';
import type { InteriorFrame } from './frame.ts';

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

export function layoutInterior({ opened }: ClusterModel, frame: InteriorFrame): InteriorDrawing {
  return {
    draw: (pen) => pen.rect('memory', 'band', frame.body, 8, { fill: pen.colors.raised }),
    drawMotion: () => {},
    targets: [],
    boxes: {},
    description: `${opened?.id} is open.`,
  };
}
