/** Derives the picture of one protection group of a run with many storage nodes, whose copies are drawn as rows. */
import type { FlightView } from '../../../sim/aurora/view/view.ts';
import { formatCount } from '../../../text/format.ts';
import type { ClusterModel } from '../model.ts';
import type { ClusterOptions, ClusterSource } from '../options.ts';
import { deriveOutside } from '../outside.ts';

/** False for a message from or to a segment of another group. */
export const isOfGroup = (
  { group }: ClusterSource,
  { from, to, fromHost, toHost }: FlightView,
): boolean =>
  (from === fromHost && to === toHost) || group.segments.some(({ id }) => id === from || id === to);

/** Derives all but the inside of an opened machine, which is drawn among the rows of `source.group`. */
export function deriveOpenedGroup(source: ClusterSource, options: ClusterOptions): ClusterModel {
  const model = deriveOutside(source, options);
  const nodes = formatCount(source.view.hosts.length, 'node');
  return {
    ...model,
    // The nodes also serve other groups, whose messages the rows could not explain.
    flights: model.flights.filter((flight) => isOfGroup(source, flight)),
    services: model.services.filter(({ id }) => id === 'S3'),
    wayBack: [`Back to all ${nodes}`, `All ${nodes}`, 'Back'],
  };
}
