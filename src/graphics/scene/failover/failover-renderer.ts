import type { FailoverModel } from '../../../analysis/failover/model.ts';
import type { MeasureText } from '../drawing/display-list.ts';
import type { DiagramRenderer } from '../lesson-diagrams/diagram.ts';
import { createLayeredRenderer } from '../lesson-diagrams/layered-renderer.ts';

export const createFailoverRenderer = (measure: MeasureText): DiagramRenderer<FailoverModel> =>
  createLayeredRenderer(measure, {
    layout: () => null,
    describe: () => 'A failover on Aurora and on mirrored MySQL.',
  });
