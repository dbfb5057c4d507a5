import { bottom, center, right } from '../../../graphics/scene/drawing/geometry.ts';
import type { Pen } from '../../../graphics/scene/drawing/pen.ts';
import type { LandingDisplayOptions } from '../../../graphics/scene/landing/simple-moment.ts';
import { drawFlight } from '../../../graphics/scene/landing/travellers.ts';
import { rebuildMoment } from '../../../graphics/scene/travel/rebuild-motion.ts';
import { type Route, Tracer } from '../../../graphics/scene/travel/route.ts';
import { drawInstance } from '../../../graphics/scene/world/instance.ts';
import { isDownOrDestroyed } from '../../../status/components/machines.ts';
import type { Moment } from '../question.ts';
import { drawRedoConnectors, type SegmentPictureLayout } from './layout.ts';

/** From whoever asks to the page. */
function requestRoute({ pageBox, reader, frame }: SegmentPictureLayout): Route {
  const x = reader ? center(reader).x : right(pageBox) + pageBox.w * 0.1;
  const end = { x: right(pageBox) - pageBox.w * 0.06, y: pageBox.y + pageBox.h * 0.09 };
  const corner = { x, y: end.y };
  return new Tracer()
    .to(x, reader ? bottom(reader) : frame.y)
    .curve(corner, corner, end.x, end.y)
    .route();
}

/** Whoever reads the page, at the door of the machine that has it. */
export function drawReader(pen: Pen, layout: SegmentPictureLayout): void {
  const { requesterView, reader } = layout;
  if (!requesterView || !reader) return;
  const dead = isDownOrDestroyed(requesterView);
  const writes = requesterView.role === 'writer';
  const role = writes ? 'writer' : 'replica';
  pen.for(requesterView.id, 1, () => {
    const stroke = { stroke: pen.colors.wire, width: 1.5 };
    if (!dead) pen.poly('way', 'edge', requestRoute(layout).samples, stroke);
    drawInstance(pen, reader, { name: `${role} ${requesterView.id}`, writes, dead, strung: false });
  });
}

/** The next change, as far as it has come to its row. */
function drawNext(
  pen: Pen,
  layout: SegmentPictureLayout,
  { shownUs }: LandingDisplayOptions,
): void {
  const { rebuild, shown } = layout;
  const next = shown[0]?.changes.find(({ isApplied }) => !isApplied);
  if (!rebuild || !next) return;
  const { settling } = rebuildMoment(rebuild, shownUs);
  if (settling > 0) drawRedoConnectors(pen, layout, (change) => change === next, settling);
}

/** The next change on its way to its row, the question for the page, and the page on its way to whoever asked. */
export function drawMoving(
  pen: Pen,
  layout: SegmentPictureLayout,
  { view }: Moment,
  display: LandingDisplayOptions,
): void {
  const { segment, page } = layout.focus;
  drawNext(pen, layout, display);
  const route = requestRoute(layout);
  for (const flight of view.flights) {
    if (flight.page === null || flight.page !== page) continue;
    const back = flight.from === segment;
    if (back || flight.to === segment) drawFlight(pen, flight, { route, back }, display, 1.6);
  }
}
