/**
 * Maps a message's flight time to a place on its wire. The wires leave the writer close together,
 * so the copies of a record fan out side by side, and then each covers the rest at its own speed.
 * Every message still leaves and arrives at its simulated time.
 */

import { easeSinOut } from 'd3-ease';
import { interpolateNumber } from 'd3-interpolate';
import type { FlightView } from '../../../../sim/aurora/view/view.ts';
import { clamp } from '../../drawing/geometry.ts';
import type { Route } from '../../drawing/route.ts';
import type { Micros } from '../../drawing/view-types.ts';
import { wireColumnPx } from '../layout/routes.ts';
import type { ClusterLayout } from '../layout/types.ts';

/** Converts a share of the flight time to a share of the route. */
export type Progress = (share: number) => number;

/** Few hops between zones are shorter, so a record rarely passes another where the wires are close. */
const FAN_OUT_US = 300;
/** A wire is clear of its neighbors for this share of the column's width, before its node. */
const CLEAR_SHARE = 0.55;
/** With the `head start` detail, a message skips this share of its route. */
const HEAD_STARTS: Partial<Record<FlightView['kind'], number>> = {
  redo: 0.45,
  ack: 0.12,
  stream: 0.5,
};
/** Between rows, redo skips this share of the fan-out instead, which lets the user pick one record of the six. */
const FAN_HEAD_START = { wide: 0.3, narrow: 0.55 };

export function progressOf(
  { kind, sentUs, dueUs }: FlightView,
  route: Route,
  layout: ClusterLayout,
  hasHeadStart: boolean,
): Progress {
  // Among tiles, the wires are long and soon part.
  if (kind !== 'redo' || layout.routeToTile) {
    const start = hasHeadStart ? (HEAD_STARTS[kind] ?? 0) : 0;
    return interpolateNumber(start, 1);
  }
  const fan = Math.max(0, 1 - (wireColumnPx(layout) * CLEAR_SHARE) / route.length);
  const start = hasHeadStart ? fan * FAN_HEAD_START[layout.isNarrow ? 'narrow' : 'wide'] : 0;
  const speed = Math.max(1, (dueUs - sentUs) / FAN_OUT_US);
  const fanOut = interpolateNumber(start, fan);
  return (share) => fanOut(easeSinOut(Math.min(1, share * speed))) + (1 - fan) * share;
}

/** Returns the fraction of the message's flight time that has elapsed, from 0 to 1. */
const flightTimeFraction = ({ sentUs, dueUs }: FlightView, atUs: Micros): number =>
  dueUs <= sentUs ? 1 : clamp((atUs - sentUs) / (dueUs - sentUs), 0, 1);

/**
 * Returns the fraction of its route that the message has traveled. A lost message stops partway, at
 * `reach`.
 */
export const flightPathFraction = (flight: FlightView, atUs: Micros): number =>
  flight.droppedUs === undefined
    ? flightTimeFraction(flight, atUs) * (flight.lost === null ? 1 : flight.reach)
    : flight.reach;
