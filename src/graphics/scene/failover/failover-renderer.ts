/**
 * The picture of one crash on Aurora and on mirrored MySQL. Each has a band with its writer, its
 * storage and the instance that takes over. Storage shows a page, and then the redo that it lacks.
 * After the crash, a clock counts MySQL's replay, and a chart shows both outages.
 */

import { max } from 'd3-array';
import type {
  AuroraRecording,
  FailoverModel,
  MysqlRecording,
  ServedPage,
  Side,
} from '../../../analysis/failover/model.ts';
import { formatCount } from '../../../text/format.ts';
import { formatRedo } from '../../../text/redo-size.ts';
import type { MeasureText, Rect } from '../drawing/display-list.ts';
import type { Pen } from '../drawing/pen.ts';
import type { DiagramRenderer } from '../lesson-diagrams/diagram.ts';
import { createLayeredRenderer } from '../lesson-diagrams/layered-renderer.ts';
import { drawAurora, drawAuroraFlow, drawRecoveryFlow } from './aurora-band.ts';
import { drawBandGround } from './band.ts';
import { type FailoverLayout, layOutFailover, MARK_BYTES } from './layout.ts';
import { drawLogSpace, drawMysql, drawMysqlFlow, drawReplayClock } from './mysql-band.ts';
import { drawOutages, drawParagraph, PUBLISHED_TIMES } from './outage-chart.ts';
import { auroraText, mysqlText, type SideText } from './side-text.ts';

const KEY = [
  `Each mark stands for ${formatRedo(MARK_BYTES)} of redo, on both sides. Our half-second burst of commits stands for minutes of load.`,
  `A mark stands for ${formatRedo(MARK_BYTES)} of redo, and the burst for minutes of load.`,
];

const hasCrashed = ({ mysql }: FailoverModel): boolean => mysql?.state.writer.status === 'down';

/** The page is shown for as long as MySQL cannot serve one. */
const pageServedBy = ({ servedPage, timeUs, mysql }: FailoverModel): ServedPage | null =>
  servedPage && servedPage.timeUs <= timeUs && mysql?.state.target.status !== 'open'
    ? servedPage
    : null;

/** What changes only with the run, or at the crash. */
interface Plan {
  readonly layout: FailoverLayout;
  /** Undefined while MySQL is being simulated. */
  readonly logBytes: number | undefined;
  readonly isAfterCrash: boolean;
}

function drawGround(pen: Pen, { layout, logBytes, isAfterCrash }: Plan): void {
  for (const side of ['aurora', 'mysql'] as const)
    pen.withOwner(side, 1, () => drawBandGround(pen, layout[side]));
  if (logBytes === undefined) {
    drawParagraph(pen, 'pending', ['Simulating both databases…'], layout.key, layout);
    return;
  }
  pen.withOwner('disk', 1, () => drawLogSpace(pen, layout, logBytes));
  if (isAfterCrash) drawParagraph(pen, 'published', PUBLISHED_TIMES, layout.source, layout);
  if (!isAfterCrash || !layout.isNarrow) drawParagraph(pen, 'key', KEY, layout.key, layout);
}

function drawFlows(pen: Pen, layout: FailoverLayout, model: FailoverModel): void {
  const { aurora, mysql, timeUs } = model;
  if (!aurora || !mysql) return;
  if (aurora.state.target.status === 'recovering') drawRecoveryFlow(pen, layout, timeUs);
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

export const createFailoverRenderer = (measure: MeasureText): DiagramRenderer<FailoverModel> =>
  createLayeredRenderer<FailoverModel, Plan>(measure, {
    layout: (model, viewport) => ({
      layout: layOutFailover(viewport),
      logBytes: model.mysql?.recording.logBytes,
      isAfterCrash: hasCrashed(model),
    }),
    layoutInputs: (model) => [model.mysql?.recording, hasCrashed(model)],
    groundInputs: (plan) => [plan],
    drawGround,
    actorInputs: (plan, model) => [
      plan,
      model.aurora?.state,
      model.mysql?.state,
      pageServedBy(model),
    ],
    drawActors(pen, { layout }, model) {
      const { aurora, mysql } = model;
      if (!aurora || !mysql) return;
      const { recordBytes } = mysql.recording;
      pen.withOwner('aurora', 1, () =>
        drawAurora(pen, layout, aurora, recordBytes, pageServedBy(model)),
      );
      pen.withOwner('mysql', 1, () => drawMysql(pen, layout, mysql));
    },
    drawFront(pen, { layout, isAfterCrash }, model, { reducedMotion }) {
      if (!reducedMotion) drawFlows(pen, layout, model);
      if (isAfterCrash) drawOutages(pen, layout, model);
      if (model.mysql) drawReplayClock(pen, layout, model.mysql, model.timeUs);
    },
    boxes: ({ layout }, model) => boxesOf(layout, model),
    describe: (model) => describeFailover(model, pageServedBy(model)),
  });

function describeInstances(
  { state }: Side<AuroraRecording> | Side<MysqlRecording>,
  { title, writer, target }: SideText,
): string {
  const status = state.writer.status === 'down' ? 'is down after' : 'has made';
  const facts = [target.figure ?? [], target.notes].flat().map(({ wordings }) => wordings[0]);
  return `${title[0]}’s ${writer.names.at(-1)?.toLowerCase()} ${status} ${formatCount(state.commits, 'commit')}. ${target.names[0]}: ${target.description ?? facts.join(', ')}.`;
}

function describeFailover({ aurora, mysql }: FailoverModel, served: ServedPage | null): string {
  if (!aurora || !mysql) return 'Aurora and MySQL are being simulated.';
  const { logBytes, recordBytes } = mysql.recording;
  const format = (records = 0) => formatRedo(records * recordBytes);
  return [
    describeInstances(aurora, auroraText(aurora)),
    `Each storage node has up to ${format(max(aurora.state.nodes, ({ pile }) => pile.records))} of redo that no page has yet, and applies it when a page is read.`,
    served ? `${served.node} builds page ${served.page} on request.` : [],
    describeInstances(mysql, mysqlText(mysql)),
    `Its RDS Multi-AZ disks cannot build pages, and its ${formatRedo(logBytes)} log has a backlog of ${format(mysql.state.pile.records)}.`,
    mysql.state.writer.status === 'down' ? PUBLISHED_TIMES[0] : [],
  ]
    .flat()
    .join(' ');
}
