import { groupQuorumStatus } from '../../analysis/history/group-status.ts';
import type { MeasureText, Rect } from '../../graphics/scene/drawing/display-list.ts';
import type { Pen } from '../../graphics/scene/drawing/pen.ts';
import { describeLandingScene } from '../../graphics/scene/landing/description.ts';
import { drawVisibleFlights } from '../../graphics/scene/landing/flights.ts';
import type { LandingMoment } from '../../graphics/scene/landing/landing-moment.ts';
import {
  buildActorLayer,
  buildLandingRoutes,
  hostsInSlotOrder,
} from '../../graphics/scene/landing/landing-scene.ts';
import type { LandingLayout } from '../../graphics/scene/landing/layout.ts';
import { drawMessageTags } from '../../graphics/scene/landing/tags.ts';
import { drawZones } from '../../graphics/scene/landing/zones.ts';
import { drawFailedZone } from '../../graphics/scene/lesson-diagrams/failed-zone.ts';
import {
  layoutSixNodes,
  sixNodeBoxes,
} from '../../graphics/scene/lesson-diagrams/six-node-layout.ts';
import {
  drawZoneLabels,
  zoneLabelsBetweenNodes,
} from '../../graphics/scene/lesson-diagrams/zone-labels.ts';
import { flightPathFraction } from '../../graphics/scene/messages/flight-progress.ts';
import { currentWriter, findRecoveringInstance } from '../../status/components/nodes.ts';
import { downZoneIds } from '../../status/components/zones.ts';
import { createLayeredRenderer } from './layered-renderer.ts';
import { powerHitTargets } from './power-hit-targets.ts';
import type { QuestionMoment, QuestionRenderer } from './question.ts';

/**
 * Caps the playback rate used to size message trails, so that they stay short during fast-forward.
 */
const MAX_TRAIL_RATE_US = 700;

/** A query is hidden for this first fraction of its path, where it would overlap its client. */
const QUERY_HIDDEN_FRACTION = 0.2;

/** Converts a question's moment to the form that the landing page's six-node picture draws. */
export function toLandingMoment({ view, group, write }: QuestionMoment): LandingMoment {
  const { writeQuorum, isWriteStalled } = groupQuorumStatus(view, group, write);
  return {
    view,
    group,
    write,
    page: null,
    needed: writeQuorum,
    isStalled: isWriteStalled,
    selectedLsn: null,
  };
}

/** Hooks that let a question extend or override parts of the six-node picture. */
interface SixNodeOptions {
  mapMoment?(moment: QuestionMoment): LandingMoment;
  draw?(pen: Pen, moment: LandingMoment, layout: LandingLayout): void;
  boxes?(layout: LandingLayout): Readonly<Record<string, Rect>>;
  /** Returns the areas that the labels of in-flight messages must not cover. */
  obstacles?(layout: LandingLayout): readonly Rect[];
}

/**
 * Creates a renderer for the landing page's picture of six storage nodes around their quorum.
 * Failed AZs are darkened.
 */
export function createSixNodeRenderer(
  measure: MeasureText,
  options: SixNodeOptions = {},
): QuestionRenderer {
  const { mapMoment = toLandingMoment, draw, boxes, obstacles } = options;
  const boxesOf = ({ view, group }: QuestionMoment, layout: LandingLayout) => ({
    ...sixNodeBoxes(
      layout,
      hostsInSlotOrder({ group }),
      (findRecoveringInstance(view) ?? currentWriter(view))?.id,
    ),
    ...boxes?.(layout),
  });
  return createLayeredRenderer(measure, {
    layout: (moment, viewport) => {
      const layout = layoutSixNodes(viewport);
      const failedZones = downZoneIds(moment.view);
      return {
        layout,
        routes: buildLandingRoutes(layout),
        failedZones,
        landingMoment: mapMoment(moment),
      };
    },
    drawGround: (pen, { layout, failedZones }) => {
      drawZones(pen, { ...layout, zones: [] });
      for (const az of failedZones) drawFailedZone(pen, layout, az);
    },
    drawActors: (pen, { layout, routes, landingMoment }, { view }, viewport) => {
      drawZoneLabels(pen, view.zones, zoneLabelsBetweenNodes(layout, viewport));
      buildActorLayer(landingMoment, layout, routes, pen);
      draw?.(pen, landingMoment, layout);
    },
    drawFront: (pen, { layout, routes, landingMoment }, { view }, display) => {
      const rateUs = Math.min(display.rateUs, MAX_TRAIL_RATE_US);
      // Hide gossip, which is constant and irrelevant here, and hide each query until it has moved
      // clear of its client.
      const flights = view.flights.filter(
        (flight) =>
          flight.kind !== 'gossip' &&
          !(
            flight.kind === 'query' &&
            flightPathFraction(flight, display.shownUs) < QUERY_HIDDEN_FRACTION
          ),
      );
      const filteredMoment = { ...landingMoment, view: { ...view, flights } };
      drawVisibleFlights(pen, filteredMoment, hostsInSlotOrder(landingMoment), routes, layout, {
        ...display,
        rateUs,
      });
      if (!landingMoment.stepping) return;
      drawMessageTags(
        pen,
        filteredMoment,
        hostsInSlotOrder(landingMoment),
        routes,
        layout,
        display,
        obstacles?.(layout),
      );
    },
    boxes: ({ layout }, moment) => boxesOf(moment, layout),
    hitTargets: ({ layout }, moment, viewport) =>
      powerHitTargets(moment.view, {
        ...zoneLabelsBetweenNodes(layout, viewport),
        ...boxesOf(moment, layout),
      }),
    describe: (moment) => describeLandingScene(mapMoment(moment), hostsInSlotOrder(moment)),
  });
}
