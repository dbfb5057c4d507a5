import type { FlightView } from '../../../sim/aurora/view/view.ts';
import type { Point } from '../drawing/display-list.ts';
import type { Micros } from '../drawing/view-types.ts';
import type { ClusterLayout } from '../layout/layout-types.ts';
import { flightPathFraction, flightTimeFraction } from './flight-progress.ts';
import { pointOnRoute, type Route } from './route.ts';
import { messageRoute } from './routes.ts';

/** A message's trail shows where it was over this much simulated time, so it reverses truly. */
const TAIL_US = 130;
const TAIL_POINTS = 9;
/** When a lost message's cross begins to show, as a share of its time. */
const LOSS_FADE_START = 0.82;

export interface FlightPosition {
  readonly flight: FlightView;
  readonly route: Route;
  /** Share of the route that lies behind it. */
  readonly fraction: number;
  readonly at: Point;
  /** 0 while all is well, 1 when a lost message is gone. */
  readonly lossProgress: number;
}

/** Where a message is at a moment. */
export function flightPositionAt(
  flight: FlightView,
  layout: ClusterLayout,
  atUs: Micros,
): FlightPosition {
  const route = messageRoute(layout, flight);
  const p = flightTimeFraction(flight, atUs);
  const fraction = flightPathFraction(flight, atUs);
  return {
    flight,
    route,
    fraction,
    at: pointOnRoute(route, fraction),
    lossProgress:
      flight.lost === null ? 0 : Math.max(0, (p - LOSS_FADE_START) / (1 - LOSS_FADE_START)),
  };
}

/** Where it was a moment ago: points from its head back, two numbers each. */
export function trailPoints({ flight, route }: FlightPosition, atUs: Micros): readonly number[] {
  const points: number[] = [];
  for (let k = 0; k < TAIL_POINTS; k++) {
    const pastUs = atUs - (TAIL_US * k) / (TAIL_POINTS - 1);
    const { x, y } = pointOnRoute(route, flightPathFraction(flight, pastUs));
    points.push(x, y);
    if (pastUs <= flight.sentUs) break;
  }
  return points;
}
