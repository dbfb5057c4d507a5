import type { MeasureText } from '../drawing/display-list.ts';
import { rect, rectAround } from '../drawing/geometry.ts';
import { font, type Pen } from '../drawing/pen.ts';
import type { DiagramRenderer } from '../lesson-diagrams/diagram.ts';
import { createLayeredRenderer } from '../lesson-diagrams/layered-renderer.ts';
import type { RiskChartLayout, RiskMarker } from './quorum-picture.ts';
import {
  AXIS_HEIGHT_PX,
  drawRiskMarkers,
  drawYearAxis,
  layoutRiskChart,
} from './quorum-picture.ts';
import { formatFrequency, MAX_REPORTED_YEARS } from './quorum-text.ts';

export interface OddsData {
  /** Three copies and, once the reader has added them, six. */
  readonly rules: readonly RiskMarker[];
  readonly hasTicks: boolean;
}

/** Where losses are denser than this, one tick represents many. */
const MIN_TICK_GAP_PX = 3;

/** A rarer loss is labeled “over 10 billion years”, so its marker stands just beyond that time. */
const capRarity = (rule: RiskMarker): RiskMarker => ({
  ...rule,
  perYear: Math.max(rule.perYear, 1 / (2 * MAX_REPORTED_YEARS)),
});

/** Draws a tick at each loss expected with three copies, up to the first loss expected with six. */
function drawLossTicks(pen: Pen, { markers: [three, six], xOf, y, gapPx }: RiskChartLayout): void {
  if (!three || !six) return;
  const strokes: number[] = [];
  for (let count = 2, x = three.x; x < six.x - MIN_TICK_GAP_PX; count++) {
    x = Math.max(xOf(count / three.perYear), x + MIN_TICK_GAP_PX);
    strokes.push(x, y - 1, x, y - gapPx / 2);
  }
  pen.lines('losses', 'mark', strokes, { stroke: pen.colors.fail, width: 1.75 });
  const style = { face: font(13, 600), fill: pen.colors.failText, align: 'center' } as const;
  const label = pen.fit(['losses with 3 copies', 'losses'], style.face, six.x - three.x - 16);
  pen.text('losses.name', label, (three.x + six.x) / 2, y - gapPx / 2 - 6, style);
}

/** Creates a renderer of the Lab's risk chart for the question that compares three copies with six. */
export const createOddsRenderer = (measure: MeasureText): DiagramRenderer<OddsData> =>
  createLayeredRenderer<OddsData, RiskChartLayout & Pick<OddsData, 'hasTicks'>>(measure, {
    layout: ({ rules, hasTicks }, { widthPx, top, bottomY }) => ({
      ...layoutRiskChart(rules.map(capRarity), rect(0, top, widthPx, bottomY - top), 2),
      hasTicks,
    }),
    drawGround: (pen, layout) =>
      drawYearAxis(pen, layout, layout.y + AXIS_HEIGHT_PX, layout.hasTicks),
    drawActors(pen, layout) {
      drawLossTicks(pen, layout);
      drawRiskMarkers(pen, layout);
    },
    boxes: ({ markers, r }) =>
      Object.fromEntries(markers.map(({ id, x, y }) => [id, rectAround({ x, y }, 2 * r)])),
    describe: ({ rules }) =>
      rules
        .map(({ name, perYear }) => `With ${name}, data is lost ${formatFrequency(perYear)}.`)
        .join(' '),
  });
