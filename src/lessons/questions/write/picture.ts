import type { MeasureText, Rect } from '../../../graphics/scene/drawing/display-list.ts';
import { center, overlaps, rect } from '../../../graphics/scene/drawing/geometry.ts';
import type { Pen } from '../../../graphics/scene/drawing/pen.ts';
import { cachedPageRect } from '../../../graphics/scene/landing/instance-card.ts';
import { volumeOwner } from '../../../graphics/scene/landing/instances.ts';
import type { LandingMoment } from '../../../graphics/scene/landing/landing-moment.ts';
import type { LandingLayout } from '../../../graphics/scene/landing/layout.ts';
import { drawPageOutline } from '../../../graphics/scene/lesson-diagrams/page-outline.ts';
import { createCanvasFont } from '../../../graphics/scene/theme/fonts.ts';
import { findInstanceView, isNodeReachable } from '../../../status/components/nodes.ts';
import { steppedSixLogs } from '../../stepping/recovery-logs.ts';
import { steppedLandingMoment } from '../../stepping/write-acks.ts';
import { withLogsDuringRecovery } from '../logs-picture.ts';
import type { QuestionMoment, QuestionRenderer } from '../question.ts';
import { createSixNodeRenderer, toLandingMoment } from '../six-node-picture.ts';
import { isWorkedExample } from './lossy-run.ts';
import { latestUserWrite } from './user-write.ts';
import { createVdlRenderer } from './vdl-picture.ts';

/**
 * Converts a moment for the landing page's renderer, showing only the user's write. The ack counter
 * stays hidden until the user writes.
 */
function userWriteMoment(moment: QuestionMoment): LandingMoment {
  if (moment.writeStep) return steppedLandingMoment(moment.writeStep);
  const write = latestUserWrite(moment);
  const group = write ? moment.group : { ...moment.group, meter: null };
  return { ...toLandingMoment({ ...moment, write, group }), stepping: write !== null };
}

function withCachedPage(moment: LandingMoment): LandingMoment {
  const writer = volumeOwner(moment.view);
  return writer && isNodeReachable(writer) ? { ...moment, pageHolder: writer.id } : moment;
}

const PAGE_LABEL_PX = 48;

/** Places the page inside the writer's card, and its label beside the card if there is space. */
function pagePlace(
  { seats, cards }: LandingLayout,
  { view, pageHolder }: LandingMoment,
): { readonly box: Rect; readonly label: Rect | null } | null {
  const writer = findInstanceView(view, pageHolder ?? null);
  if (!writer) return null;
  const card = seats[writer.az].box;
  const label = rect(card.x - PAGE_LABEL_PX, center(card).y - 10, PAGE_LABEL_PX, 20);
  const fits = label.x >= 0 && !cards.some((each) => overlaps(each, label));
  return { box: cachedPageRect(card), label: fits ? label : null };
}

/** Draws the page in the writer's buffer cache, highlighting the row that the write changes. */
function drawCachedPage(pen: Pen, moment: LandingMoment, layout: LandingLayout): void {
  const { colors } = pen;
  const place = pagePlace(layout, moment);
  if (!place) return;
  const { box, label } = place;
  const { x, y, w, h } = box;
  const rowLine = (yFraction: number, xFraction: number): readonly number[] => [
    ...[x + w * 0.18, y + h * yFraction],
    ...[x + w * xFraction, y + h * yFraction],
  ];
  pen.withOwner('page', 1, () => {
    drawPageOutline(pen, box);
    const rows = [...rowLine(0.34, 0.56), ...rowLine(0.82, 0.82)];
    pen.lines('rows', 'drama', rows, { stroke: colors.lineStrong, width: 2 });
    const changed = { x: x + w * 0.16, y: y + h * 0.5, w: w * 0.68, h: h * 0.15 };
    pen.rect('row', 'drama', changed, 1.5, {
      fill: moment.write ? colors.redo : colors.lineStrong,
    });
    if (!label) return;
    const textStyle = { face: createCanvasFont('ui', 15, 600), fill: colors.pageText };
    pen.text('name', 'page', label.x, y + h * 0.5 + 4, textStyle);
    const pointer = [label.x + 40, y + h / 2, x, y + h / 2];
    pen.lines('pointer', 'drama', pointer, { stroke: colors.pageStroke, width: 1.25 });
  });
}

/** Draws one write going to six storage nodes, while the page stays on the writer. */
const createNodesRenderer = (measure: MeasureText): QuestionRenderer =>
  createSixNodeRenderer(measure, {
    mapMoment: (moment) => withCachedPage(userWriteMoment(moment)),
    draw: drawCachedPage,
    boxes: (layout, moment) => {
      const place = pagePlace(layout, moment);
      return place ? { page: place.box } : {};
    },
    obstacles: (layout, moment) => [pagePlace(layout, moment)?.label ?? []].flat(),
  });

export function createWritePathRenderer(measure: MeasureText): QuestionRenderer {
  const [drawNodes, drawVdl] = [createNodesRenderer(measure), createVdlRenderer(measure)];
  return withLogsDuringRecovery(
    measure,
    ({ writeStep }) => (writeStep ? steppedSixLogs(writeStep) : null),
    (moment, viewport, display) =>
      isWorkedExample(moment.run)
        ? drawVdl(moment, viewport, display)
        : drawNodes(moment, viewport, display),
  );
}
