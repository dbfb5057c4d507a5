import { groupQuorumStatus } from '../../analysis/history/group-status.ts';
import type { MeasureText, Rect } from '../../graphics/scene/drawing/display-list.ts';
import { flightPathFraction } from '../../graphics/scene/drawing/flight-progress.ts';
import type { Pen } from '../../graphics/scene/drawing/pen.ts';
import {
  type PlacedComponent,
  placeComponents,
  touchAreas,
} from '../../graphics/scene/landing/components.ts';
import { describeLandingScene } from '../../graphics/scene/landing/description.ts';
import { drawVisibleFlights, type LandingRoutes } from '../../graphics/scene/landing/flights.ts';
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
import type { QuestionViewport } from '../../graphics/scene/lesson-diagrams/question-viewport.ts';
import { hexagonRect } from '../../graphics/scene/lesson-diagrams/segments.ts';
import { layoutSixNodes } from '../../graphics/scene/lesson-diagrams/six-node-layout.ts';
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

const boxesById = (components: readonly PlacedComponent[]): Readonly<Record<string, Rect>> =>
  Object.fromEntries(components.map(({ id, box }) => [id, box]));

/** Hooks that let a question extend or override parts of the six-node picture. */
interface SixNodeOptions {
  mapMoment?(moment: QuestionMoment): LandingMoment;
  draw?(pen: Pen, moment: LandingMoment, layout: LandingLayout): void;
  boxes?(layout: LandingLayout, moment: LandingMoment): Readonly<Record<string, Rect>>;
  /** Returns the areas that the labels of in-flight messages must not cover. */
  obstacles?(layout: LandingLayout, moment: LandingMoment): readonly Rect[];
  clientY?(viewport: QuestionViewport): number;
  describe?(moment: QuestionMoment): string;
  /** False to create the hit targets' DOM buttons at once, instead of on the first interaction. */
  readonly isDeferred?: boolean;
}

/**
 * Creates a renderer for the landing page's picture of six storage nodes around their quorum.
 * Failed AZs are darkened.
 */
export function createSixNodeRenderer(
  measure: MeasureText,
  options: SixNodeOptions = {},
): QuestionRenderer {
  const { mapMoment = toLandingMoment, draw, boxes, obstacles, isDeferred = true } = options;
  let cache:
    | { viewport: QuestionViewport; layout: LandingLayout; routes: LandingRoutes }
    | undefined;
  return createLayeredRenderer(measure, {
    layout: (moment, viewport) => {
      if (cache?.viewport !== viewport) {
        const layout = layoutSixNodes(viewport, options.clientY?.(viewport));
        cache = { viewport, layout, routes: buildLandingRoutes(layout) };
      }
      const landingMoment = mapMoment(moment);
      const components = placeComponents(landingMoment, hostsInSlotOrder(moment), cache.layout);
      return { ...cache, failedZones: downZoneIds(moment.view), landingMoment, components };
    },
    drawGround: (pen, { layout, failedZones }) => {
      drawZones(pen, layout);
      for (const az of failedZones) drawFailedZone(pen, layout, az);
    },
    drawActors: (pen, { layout, routes, landingMoment }) => {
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
        obstacles?.(layout, landingMoment),
      );
    },
    boxes: ({ layout, landingMoment, components }) => ({
      ...boxesById(components.filter(({ kind }) => kind !== 'zone')),
      group: hexagonRect({ ...layout.center, r: layout.r }),
      ...boxes?.(layout, landingMoment),
    }),
    hitTargets: ({ components }, { view }) => {
      const areas = boxesById(touchAreas(components));
      return powerHitTargets(view, areas).map((each) => ({
        ...each,
        ...areas[each.id],
        isDeferred,
      }));
    },
    describe: (moment) =>
      options.describe?.(moment) ??
      describeLandingScene(mapMoment(moment), hostsInSlotOrder(moment)),
  });
}
