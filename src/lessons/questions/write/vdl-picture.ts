import type { MeasureText } from '../../../graphics/scene/drawing/display-list.ts';
import { describeDurability, drawDurability } from '../../../graphics/scene/six-logs/durability.ts';
import { layoutSixLogs } from '../../../graphics/scene/six-logs/layout.ts';
import { createLayeredRenderer } from '../layered-renderer.ts';
import type { QuestionRenderer } from '../question.ts';
import { EXAMPLE_US, lossyLogsAt } from './lossy-run.ts';
import { vdlSteps } from './vdl-captions.ts';

const createStageRenderer = (measure: MeasureText, followsReader: boolean): QuestionRenderer =>
  createLayeredRenderer(measure, {
    layout: (moment, viewport) => {
      const data = lossyLogsAt(moment);
      const step = followsReader ? vdlSteps(data)[moment.leadInIndex ?? Infinity] : undefined;
      const stage = step?.stage ?? 'vdl';
      const layout = layoutSixLogs(
        data.logs,
        { ...viewport, isBrief: true, isReadOnly: true },
        measure,
      );
      return { figure: { ...data, stage }, layout };
    },
    drawActors: (pen, { figure, layout }) => drawDurability(pen, figure, layout),
    drawFront: () => {},
    hitTargets: () => [],
    boxes: ({ layout }) =>
      Object.fromEntries(
        layout.zones.flatMap(({ rows }) => rows.map(({ node, box }) => [node.id, box])),
      ),
    describe: (_, { figure }) => describeDurability(figure),
  });

/** Draws the lossy run's logs, with the marks of the rules explained so far. */
export function createVdlRenderer(measure: MeasureText): QuestionRenderer {
  const drawExample = createStageRenderer(measure, true);
  const drawAfterward = createStageRenderer(measure, false);
  return (moment, viewport, display) => {
    const draw = display.shownUs > EXAMPLE_US ? drawAfterward : drawExample;
    return { ...draw(moment, viewport, display), endsAboveCaption: true };
  };
}
