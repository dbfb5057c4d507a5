import type { DropAct } from '../../sim/aurora/intervention.ts';
import type { FlightView } from '../../sim/aurora/view/view.ts';

/** Returns the act that drops a message, or null unless it is redo or an ack that will arrive. */
export function dropActFor(flight: FlightView): DropAct | null {
  const { kind, group, sentUs, lost } = flight;
  if (lost !== null || group === null) return null;
  if (kind === 'redo') return { op: 'drop-redo', target: flight.toHost, group, sentUs };
  return kind === 'ack' ? { op: 'drop-ack', target: flight.fromHost, group, sentUs } : null;
}
