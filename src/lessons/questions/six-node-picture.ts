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

/** Where time has hurried, tails are no longer than at this pace. */
const MAX_TRAIL_RATE_US = 700;

/** The part of its way on which a question lies upon its client. */
const QUERY_HIDDEN_FRACTION = 0.2;

/** A moment as six plates show it. */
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

/** What one question shows besides, and otherwise. */
interface SixNodeOptions {
  mapMoment?(moment: QuestionMoment): LandingMoment;
  draw?(pen: Pen, moment: LandingMoment, layout: LandingLayout): void;
  boxes?(layout: LandingLayout): Readonly<Record<string, Rect>>;
  /** What the tags of messages in flight must not cover. */
  obstacles?(layout: LandingLayout): readonly Rect[];
}

/** The six machines of the first stage around their quorum; a zone without power is dark. */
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
      // Copies ask each other all the time: that is another story. What a client asks comes out from under it.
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
