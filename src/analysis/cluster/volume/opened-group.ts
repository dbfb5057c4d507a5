/** Derives the picture of one protection group of a run with many storage nodes, whose copies are drawn as rows. */

import type { FlightView } from '../../../sim/aurora/view/view.ts';
import { findHostView, isNodeReachable } from '../../../status/components/nodes.ts';
import { formatCount } from '../../../text/format.ts';
import { type PartId, type Subject, splitPart } from '../../../text/subject.ts';
import { createContext } from '../context.ts';
import type { ClusterModel } from '../model.ts';
import type { ClusterOptions, ClusterSource } from '../options.ts';
import { deriveOutside } from '../outside.ts';
import { openedGroupId } from '../tiles/has-tiles.ts';
import { deriveVolume } from './copies.ts';
import { deriveMap } from './map.ts';
import { withOwnRequests, withOwnTraffic } from './own-requests.ts';

/** False for a message from or to a segment of another group. */
export const isOfGroup = (
  { group }: ClusterSource,
  { from, to, fromHost, toHost }: FlightView,
): boolean =>
  (from === fromHost && to === toHost) || group.segments.some(({ id }) => id === from || id === to);

/** A live caption is about the whole volume, so its label must not land on rows that are unaffected. */
function subjectInGroup(
  { view, group }: ClusterSource,
  { subject, follows }: ClusterOptions,
): Subject | undefined {
  if (!subject?.parts[0] || follows) return subject;
  const isShown = (part: PartId): boolean => {
    if (part === 'count' || part === 'nodes')
      return view.groups.every(({ healthy }) => healthy >= group.healthy);
    const node = findHostView(view, splitPart(part)[1]);
    if (!node) return true;
    const copy = group.segments.find(({ host }) => host === node.id);
    return !!copy && (!node.simulated || !!copy.simulated || !isNodeReachable(node));
  };
  const parts = subject.parts.filter(isShown);
  // The label stands at the first part, and is true only of others of the same kind.
  const keepsLabel = parts[0] && splitPart(parts[0])[0] === splitPart(subject.parts[0])[0];
  return keepsLabel ? { ...subject, parts } : undefined;
}

function deriveRows(source: ClusterSource, chosen: ClusterOptions): ClusterModel {
  const options = { ...chosen, subject: subjectInGroup(source, chosen) };
  // An opened machine works for every group, and its inside shows that.
  if (openedGroupId(options.opened) === null) return deriveOutside(source, options);
  const own = withOwnRequests(source, { ...options, pickedGroup: source.group.id });
  const [model, context] = [withOwnTraffic(deriveOutside(...own), ...own), createContext(...own)];
  return {
    ...model,
    map: deriveMap(context, model, own[1].keeps?.write ?? source.write),
    openedVolume: deriveVolume(context),
  };
}

/** Derives all but the inside of an opened machine, which is drawn among the rows of `source.group`. */
export function deriveOpenedGroup(source: ClusterSource, options: ClusterOptions): ClusterModel {
  const model = deriveRows(source, options);
  const nodes = formatCount(source.view.hosts.length, 'node');
  return {
    ...model,
    // The nodes also serve other groups, whose messages the rows could not explain.
    flights: model.flights.filter((flight) => isOfGroup(source, flight)),
    services: model.services.filter(({ id }) => id === 'S3'),
    wayBack: [`Back to all ${nodes}`, `All ${nodes}`, 'Back'],
  };
}
