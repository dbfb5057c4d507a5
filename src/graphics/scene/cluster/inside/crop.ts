/** In a short picture, leaves other machines out until the opened one has room for its inside. */

import type { ClusterModel } from '../../../../analysis/cluster/model.ts';
import { isAbout } from '../../../../text/subject.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { layoutCluster, shapeOf } from '../layout/layout.ts';
import { isFollowedNode, keepNodes, withOmittedNote } from '../layout/omit.ts';

/** The height of a card with room for every detail, and of one with room for the essentials. */
const ROOMY_CARD_PX = 230;
const MIN_CARD_PX = 129;
/** An opened page needs more, to show the rows that its records change. */
const MIN_PAGE_CARD_PX = 160;

function keepZoneOf(model: ClusterModel, id: string): ClusterModel {
  const { client } = model;
  const zones = model.zones.filter(({ nodes, instances }) =>
    [...nodes, ...instances].some((machine) => machine.id === id),
  );
  const hasClient = zones[0]?.instances.some((instance) => instance.id === client?.instanceId);
  const log = { ...model.log, markers: [] };
  return { ...model, zones, log, copies: [], client: hasClient ? client : null };
}

function keepOnly(model: ClusterModel, id: string): ClusterModel {
  const zones = model.zones.map((zone) => ({
    ...zone,
    instances: zone.instances.filter((each) => each.id === id),
  }));
  return { ...model, zones, client: null };
}

export function cropToOpened(model: ClusterModel, id: string, area: Rect): ClusterModel {
  const cardPx = (candidate: ClusterModel): number => {
    const { nodes, instances } = layoutCluster(shapeOf(candidate), area);
    return (nodes.get(id) ?? instances.get(id))?.box.h ?? 0;
  };
  if (cardPx(model) >= ROOMY_CARD_PX) return model;
  const group = keepNodes(
    model,
    (node) => node.id === id || isFollowedNode(node) || isAbout(model.subject, node.id),
  );
  const zone = keepZoneOf(group, id);
  const row = keepNodes(zone, (node) => node.id === id);
  const hasOthers = ({ zones }: ClusterModel) =>
    zones.flatMap(({ nodes, instances }) => [...nodes, ...instances]).length > 1;
  const interior = model.opened?.interior;
  const minPx = interior?.kind === 'node' && interior.page ? MIN_PAGE_CARD_PX : MIN_CARD_PX;
  const fitting = [group, zone, row]
    .filter(hasOthers)
    .find((candidate) => cardPx(candidate) >= minPx);
  return withOmittedNote(model, fitting ?? keepOnly(row, id), `while ${id} is open`);
}
