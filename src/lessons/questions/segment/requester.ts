import { bottom, center, right } from '../../../graphics/scene/drawing/geometry.ts';
import type { Pen } from '../../../graphics/scene/drawing/pen.ts';
import { PathBuilder, type Route } from '../../../graphics/scene/drawing/route.ts';
import { drawFlight } from '../../../graphics/scene/landing/flights.ts';
import type { LandingDisplayOptions } from '../../../graphics/scene/landing/landing-moment.ts';
import { drawInstance } from '../../../graphics/scene/lesson-diagrams/instance.ts';
import { rebuildAnimationAt } from '../../../graphics/scene/messages/rebuild-animation.ts';
import { isDownOrDestroyed } from '../../../status/components/nodes.ts';
import type { QuestionMoment } from '../question.ts';
import { drawRedoConnectors, type SegmentPictureLayout } from './layout.ts';

/** Returns the route from the requesting instance to the page. */
function requestRoute({ pageBox, requester, frame }: SegmentPictureLayout): Route {
  const x = requester ? center(requester).x : right(pageBox) + pageBox.w * 0.1;
  const end = { x: right(pageBox) - pageBox.w * 0.06, y: pageBox.y + pageBox.h * 0.09 };
  const corner = { x, y: end.y };
  return new PathBuilder()
    .lineTo(x, requester ? bottom(requester) : frame.y)
    .curveTo(corner, corner, end.x, end.y)
    .toRoute();
}

/** Draws the instance that requests the page, and its link to the storage node. */
export function drawRequester(pen: Pen, layout: SegmentPictureLayout): void {
  const { requesterView, requester } = layout;
  if (!requesterView || !requester) return;
  const dead = isDownOrDestroyed(requesterView);
  const isWriter = requesterView.role === 'writer';
  const role = isWriter ? 'writer' : 'replica';
  pen.withOwner(requesterView.id, 1, () => {
    const stroke = { stroke: pen.colors.wire, width: 1.5 };
    if (!dead) pen.poly('way', 'edge', requestRoute(layout).samples, stroke);
    drawInstance(pen, requester, {
      name: `${role} ${requesterView.id}`,
      isWriter,
      dead,
      hasWires: false,
    });
  });
}

/** Animates the connector from the next unapplied redo record to its row. */
function drawNextRedoConnector(
  pen: Pen,
  layout: SegmentPictureLayout,
  { shownUs }: LandingDisplayOptions,
): void {
  const { rebuild, visiblePages } = layout;
  const next = visiblePages[0]?.changes.find(({ isApplied }) => !isApplied);
  if (!rebuild || !next) return;
  const { applyProgress } = rebuildAnimationAt(rebuild, shownUs);
  if (applyProgress > 0)
    drawRedoConnectors(pen, layout, (change) => change === next, applyProgress);
}

/**
 * Draws the moving parts of a page read: the request, the redo record being applied, and the
 * response.
 */
export function drawPageReadAnimation(
  pen: Pen,
  layout: SegmentPictureLayout,
  { view }: QuestionMoment,
  display: LandingDisplayOptions,
): void {
  const { segment, page } = layout.focus;
  drawNextRedoConnector(pen, layout, display);
  const route = requestRoute(layout);
  for (const flight of view.flights) {
    if (flight.page === null || flight.page !== page) continue;
    const isReversed = flight.from === segment;
    if (isReversed || flight.to === segment)
      drawFlight(pen, flight, { route, isReversed }, display, 1.6);
  }
}
