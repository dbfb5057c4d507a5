import type { FlightView } from '../../../sim/aurora/view/view.ts';
import type { Micros } from '../drawing/view-types.ts';

/** Share of its time that has passed: linear, whatever the path. */
export const flightTimeFraction = ({ sentUs, dueUs }: FlightView, atUs: Micros): number =>
  dueUs <= sentUs ? 1 : Math.max(0, Math.min(1, (atUs - sentUs) / (dueUs - sentUs)));

/** Share of its path. A lost message goes only part of the way. */
export const flightPathFraction = (flight: FlightView, atUs: Micros): number =>
  flightTimeFraction(flight, atUs) * (flight.lost === null ? 1 : flight.reach);
