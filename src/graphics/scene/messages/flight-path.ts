import type { FlightView } from '../../../sim/aurora/view/view.ts';
import type { Point } from '../drawing/display-list.ts';
import { flightPathFraction, flightTimeFraction } from '../drawing/flight-progress.ts';
import { pointOnRoute, type Route } from '../drawing/route.ts';
import type { Micros } from '../drawing/view-types.ts';
import type { ClusterLayout } from '../layout/layout-types.ts';
import { messageRoute } from './routes.ts';

/**
 * The simulated time that a message's tail covers. The tail is computed from time alone, so it is
 * also correct in reverse playback.
 */
const TAIL_US = 130;
const TAIL_POINTS = 9;
/**
 * The fraction of a lost message's flight time at which the cross that marks the loss starts to
 * fade in.
 */
const LOSS_FADE_START = 0.82;

export interface FlightPosition {
  readonly flight: FlightView;
  readonly route: Route;
  /** The fraction of the route traveled so far, from 0 to 1. */
  readonly fraction: number;
  readonly at: Point;
  /** Rises from 0 to 1 as a lost message fades out. Always 0 for a message that is delivered. */
  readonly lossProgress: number;
}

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

/**
 * Returns the points of a message's tail as a flat list of x, y pairs, from its current position
 * backward.
 */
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
