import type { MeasureText, Rect } from '../../../graphics/scene/drawing/display-list.ts';
import { bottom, right } from '../../../graphics/scene/drawing/geometry.ts';
import type { Pen } from '../../../graphics/scene/drawing/pen.ts';
import type { LandingMoment } from '../../../graphics/scene/landing/landing-moment.ts';
import type { LandingLayout } from '../../../graphics/scene/landing/layout.ts';
import { drawPageOutline } from '../../../graphics/scene/lesson-diagrams/page-outline.ts';
import { centeredRect } from '../../../graphics/scene/lesson-diagrams/question-viewport.ts';
import { createCanvasFont } from '../../../graphics/scene/theme/fonts.ts';
import type { QuestionMoment, QuestionRenderer } from '../question.ts';
import { createSixNodeRenderer, toLandingMoment } from '../six-node-picture.ts';
import { latestUserWrite } from './user-write.ts';

/**
 * Converts a moment for the landing page's renderer, showing only the user's write. The ack counter
 * stays hidden until the user writes.
 */
function userWriteMoment(moment: QuestionMoment): LandingMoment {
  const write = latestUserWrite(moment);
  const group = write ? moment.group : { ...moment.group, meter: null };
  return { ...toLandingMoment({ ...moment, write, group }), stepping: write !== null };
}

/**
 * The maximum width of the writer's box. A box that is too short for a second line widens to show
 * the VDL next to the writer's name.
 */
const MAX_WRITER_WIDTH_PX = 172;

/**
 * Returns the page's bounding box. The page is drawn next to the writer, except on phones, where
 * the only free space is below the writer's right end.
 */
function pageBoxOf({ writer, narrow }: LandingLayout): Rect {
  const h = narrow ? 30 : writer.h;
  const size = { w: h * 0.78, h };
  return narrow
    ? { x: right(writer) - size.w - 4, y: bottom(writer) + 4, ...size }
    : {
        x: writer.x + (writer.w + Math.max(writer.w, MAX_WRITER_WIDTH_PX)) / 2 + 8,
        y: writer.y,
        ...size,
      };
}

/** Draws the page in the writer's buffer cache, highlighting the row that the write changes. */
function drawCachedPage(pen: Pen, { write }: LandingMoment, layout: LandingLayout): void {
  const { colors } = pen;
  const box = pageBoxOf(layout);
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
    pen.rect('row', 'drama', changed, 1.5, { fill: write ? colors.redo : colors.lineStrong });
    if (layout.narrow) return;
    const textStyle = { face: createCanvasFont('ui', 15, 600), fill: colors.pageText };
    pen.text('name', 'page', x + w + 8, y + h * 0.5 + 5, textStyle);
  });
}

const PAGE_LABEL_PX = 52;
const CLIENT_TEXT_SIZE = { w: 380, h: 24 };

/**
 * Returns the areas that other labels must avoid: the page with its label, and the line of text
 * around the client.
 */
function labelObstacles(layout: LandingLayout): readonly Rect[] {
  const pageBox = pageBoxOf(layout);
  return [
    { ...pageBox, w: pageBox.w + (layout.narrow ? 0 : PAGE_LABEL_PX) },
    centeredRect(layout.client, CLIENT_TEXT_SIZE.w, CLIENT_TEXT_SIZE.h),
  ];
}

/**
 * Creates the renderer for this question: one write going to six storage nodes, while the page
 * stays on the writer.
 */
export const createWritePathRenderer = (measure: MeasureText): QuestionRenderer =>
  createSixNodeRenderer(measure, {
    mapMoment: userWriteMoment,
    draw: drawCachedPage,
    boxes: (layout) => ({ page: pageBoxOf(layout) }),
    obstacles: labelObstacles,
  });
