import type { MeasureText, Rect } from '../../../graphics/scene/drawing/display-list.ts';
import { center } from '../../../graphics/scene/drawing/geometry.ts';
import type { Pen } from '../../../graphics/scene/drawing/pen.ts';
import { findFreeRects } from '../../../graphics/scene/landing/free-space.ts';
import { volumeOwner } from '../../../graphics/scene/landing/instances.ts';
import type { LandingMoment } from '../../../graphics/scene/landing/landing-moment.ts';
import type { LandingLayout } from '../../../graphics/scene/landing/layout.ts';
import { drawPageOutline } from '../../../graphics/scene/lesson-diagrams/page-outline.ts';
import { createCanvasFont } from '../../../graphics/scene/theme/fonts.ts';
import type { Az } from '../../../sim/aurora/volume/topology.ts';
import { steppedSixLogs } from '../../stepping/recovery-logs.ts';
import { steppedLandingMoment } from '../../stepping/write-acks.ts';
import { withLogsDuringRecovery } from '../logs-picture.ts';
import type { QuestionMoment, QuestionRenderer } from '../question.ts';
import { createSixNodeRenderer, toLandingMoment } from '../six-node-picture.ts';
import { latestUserWrite } from './user-write.ts';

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

const PAGE_LABEL_PX = 44;

/** The page's bounds, and the area that it covers together with its label, if it has one. */
interface PagePlace {
  readonly box: Rect;
  readonly area: Rect;
}

/** Places the page in the free space nearest to the writer, inside the writer's AZ. */
function findPagePlace(layout: LandingLayout, az: Az): PagePlace | undefined {
  const writer = layout.seats[az].box;
  const [h, labelPx] = layout.narrow || layout.r < 90 ? [26, 0] : [writer.h * 0.85, PAGE_LABEL_PX];
  const w = h * 0.78;
  const [area] = findFreeRects(layout, az, center(writer), [w + labelPx, h], [6, 12]);
  return area && { area, box: { ...area, x: area.x + labelPx, w } };
}

let lastPlace: { layout: LandingLayout; az: Az; place: PagePlace | undefined } | undefined;

function pagePlace(layout: LandingLayout, { view }: LandingMoment): PagePlace | undefined {
  const az = volumeOwner(view)?.az ?? 'A';
  if (lastPlace?.layout !== layout || lastPlace.az !== az)
    lastPlace = { layout, az, place: findPagePlace(layout, az) };
  return lastPlace.place;
}

/** Draws the page in the writer's buffer cache, highlighting the row that the write changes. */
function drawCachedPage(pen: Pen, moment: LandingMoment, layout: LandingLayout): void {
  const { colors } = pen;
  const place = pagePlace(layout, moment);
  if (!place) return;
  const { box, area } = place;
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
    if (area.x === x) return;
    const textStyle = { face: createCanvasFont('ui', 15, 600), fill: colors.pageText };
    pen.text('name', 'page', area.x, y + h * 0.5 + 5, textStyle);
  });
}

/** Draws one write going to six storage nodes, while the page stays on the writer. */
const createNodesRenderer = (measure: MeasureText): QuestionRenderer =>
  createSixNodeRenderer(measure, {
    mapMoment: userWriteMoment,
    draw: drawCachedPage,
    boxes: (layout, moment) => {
      const place = pagePlace(layout, moment);
      return place ? { page: place.box } : {};
    },
    obstacles: (layout, moment) => [pagePlace(layout, moment)?.area ?? []].flat(),
  });

export const createWritePathRenderer = (measure: MeasureText): QuestionRenderer =>
  withLogsDuringRecovery(
    measure,
    ({ writeStep }) => (writeStep ? steppedSixLogs(writeStep) : null),
    createNodesRenderer(measure),
  );
