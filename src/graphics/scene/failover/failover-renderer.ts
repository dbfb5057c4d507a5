/**
 * The picture of one crash on Aurora and on mirrored MySQL. Each has a band with its writer, its
 * storage and the instance that takes over. Redo that no page has yet is a pile of bricks. The chart
 * below shows the piles until the crash, the outages after it, or the log sizes that were tried.
 */
import type { FailoverModel, ServedPage } from '../../../analysis/failover/model.ts';
import { drawLabel } from '../compare/clusters/label.ts';
import type { MeasureText, Rect } from '../drawing/display-list.ts';
import type { Pen } from '../drawing/pen.ts';
import type { DiagramRenderer } from '../lesson-diagrams/diagram.ts';
import { createLayeredRenderer } from '../lesson-diagrams/layered-renderer.ts';
import type { QuestionViewport } from '../lesson-diagrams/question-viewport.ts';
import { drawAurora, drawAuroraFlow, drawRecoveryFlow } from './aurora-band.ts';
import { drawBandGround } from './band.ts';
import { describeFailover } from './description.ts';
import { drawKey } from './key.ts';
import { type FailoverLayout, layOutFailover } from './layout.ts';
import { drawLoad, drawLoadAxes, planLoadChart } from './load-chart.ts';
import { drawMysql, drawMysqlFlow } from './mysql-band.ts';
import { drawOutageAxes, drawOutages, planOutageChart } from './outage-chart.ts';
import { drawSizeChart } from './size-chart.ts';
import { sizeRows } from './size-rows.ts';

const hasCrashed = ({ mysql, timeUs }: FailoverModel): boolean =>
  timeUs > (mysql?.recording.result?.crashUs ?? 0);

/** The page would distract from the bars of the sizes. */
const pageServedBy = ({ servedPage, timeUs, trials }: FailoverModel): ServedPage | null =>
  servedPage && servedPage.timeUs <= timeUs && !trials ? servedPage : null;

interface Chart {
  drawGround(pen: Pen): void;
  drawFront?(pen: Pen, timeUs: number): void;
}

function planChart(model: FailoverModel, layout: FailoverLayout): Chart {
  const { trials } = model;
  if (trials) return { drawGround: (pen) => drawSizeChart(pen, layout, sizeRows(model, trials)) };
  const load = hasCrashed(model) ? null : planLoadChart(model, layout);
  if (load)
    return {
      drawGround: (pen) => drawLoadAxes(pen, layout, load),
      drawFront: (pen, timeUs) => drawLoad(pen, layout, load, timeUs),
    };
  const outages = planOutageChart(model, layout);
  return {
    drawGround: (pen) => drawOutageAxes(pen, layout, outages),
    drawFront: (pen, timeUs) => drawOutages(pen, layout, outages, timeUs),
  };
}

function drawPending(pen: Pen, { key, face }: FailoverLayout): void {
  drawLabel(pen, 'pending', ['Simulating both databases…'], key, { face: face(14) });
}

function drawFlows(pen: Pen, layout: FailoverLayout, model: FailoverModel): void {
  const { aurora, mysql, timeUs } = model;
  if (!aurora || !mysql) return;
  if (aurora.state.target.status === 'recovering')
    drawRecoveryFlow(pen, layout, aurora.state, model);
  const isBurst = timeUs > (mysql.recording.burstUs ?? Infinity) && !hasCrashed(model);
  if (isBurst) drawAuroraFlow(pen, layout, timeUs);
  if (isBurst || mysql.state.target.status === 'recovering')
    drawMysqlFlow(pen, layout, mysql.state, timeUs);
}

function boxesOf(
  { aurora, mysql, nodes, chart }: FailoverLayout,
  model: FailoverModel,
): Record<string, Rect> {
  const parts = {
    'aurora-target': aurora.target,
    'mysql-target': mysql.target,
    'aurora-piles': aurora.storage,
    'mysql-pile': mysql.storage,
    chart,
  };
  if (!model.aurora) return parts;
  const { state } = model.aurora;
  return Object.fromEntries([
    ...Object.entries(parts),
    [state.target.id, aurora.target],
    ...state.nodes.map(({ id }, k) => [id, nodes[k]?.box ?? aurora.storage]),
  ]);
}

function plan(model: FailoverModel, viewport: QuestionViewport) {
  const layout = layOutFailover(model, viewport);
  return { layout, chart: planChart(model, layout) };
}

export const createFailoverRenderer = (measure: MeasureText): DiagramRenderer<FailoverModel> =>
  createLayeredRenderer(measure, {
    layout: plan,
    layoutInputs: (model) => [
      model.aurora?.recording,
      model.mysql?.recording,
      model.trials,
      hasCrashed(model),
    ],
    groundInputs: (planned) => [planned],
    drawGround(pen, { layout, chart }) {
      for (const side of layout.hasBands ? (['aurora', 'mysql'] as const) : [])
        pen.withOwner(side, 1, () => drawBandGround(pen, layout[side]));
      if (layout.recordBytes === 0) return drawPending(pen, layout);
      drawKey(pen, layout);
      chart.drawGround(pen);
    },
    actorInputs: (planned, model) => [
      planned,
      model.aurora?.state,
      model.mysql?.state,
      pageServedBy(model),
    ],
    drawActors(pen, { layout }, model) {
      if (!layout.hasBands) return;
      const { aurora, mysql, servedPage } = model;
      const isServed = pageServedBy(model) !== null;
      if (aurora)
        pen.withOwner('aurora', 1, () => drawAurora(pen, layout, aurora, servedPage, isServed));
      if (mysql) pen.withOwner('mysql', 1, () => drawMysql(pen, layout, mysql));
    },
    drawFront(pen, { layout, chart }, model, { reducedMotion }) {
      if (layout.hasBands && !reducedMotion) drawFlows(pen, layout, model);
      chart.drawFront?.(pen, model.timeUs);
    },
    boxes: ({ layout }, model) => boxesOf(layout, model),
    describe: (model) => describeFailover(model, pageServedBy(model)),
  });
