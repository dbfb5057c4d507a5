/** In a short picture, leaves other machines out until the opened one has room for its inside. */
import { sum } from 'd3-array';
import type { ClusterModel, NodeModel } from '../../../../analysis/cluster-model/model.ts';
import { formatCount } from '../../../../text/format.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { layoutCluster, shapeOf } from '../layout/layout.ts';

/** The height of a card with room for every detail, and of one with room for the essentials. */
const ROOMY_CARD_PX = 230;
const MIN_CARD_PX = 140;

const keepNodes = (model: ClusterModel, isKept: (node: NodeModel) => boolean): ClusterModel => ({
  ...model,
  zones: model.zones.map((zone) => ({ ...zone, nodes: zone.nodes.filter(isKept), folded: null })),
});

function keepZoneOf(model: ClusterModel, id: string): ClusterModel {
  const { client } = model;
  const zones = model.zones.filter(({ nodes, instances }) =>
    [...nodes, ...instances].some((machine) => machine.id === id),
  );
  const hasClient = zones[0]?.instances.some((instance) => instance.id === client?.instanceId);
  const log = { ...model.log, markers: [] };
  return { ...model, zones, log, copies: [], client: hasClient ? client : null };
}

const nodeCount = ({ zones }: ClusterModel): number =>
  sum(zones, ({ nodes, folded }) => nodes.length + (folded?.ids.length ?? 0));

function crop(model: ClusterModel, id: string, area: Rect): ClusterModel {
  const cardPx = (candidate: ClusterModel): number => {
    const { nodes, instances } = layoutCluster(shapeOf(candidate), area);
    return (nodes.get(id) ?? instances.get(id))?.box.h ?? 0;
  };
  if (cardPx(model) >= ROOMY_CARD_PX) return model;
  const group = keepNodes(
    model,
    (node) => node.id === id || !node.marks || node.segments.some(({ isFollowed }) => isFollowed),
  );
  const zone = keepZoneOf(group, id);
  const fitting = [group, zone].find((candidate) => cardPx(candidate) >= MIN_CARD_PX);
  const cropped = fitting ?? keepNodes(zone, (node) => node.id === id);
  const count = nodeCount(model) - nodeCount(cropped);
  if (count === 0) return model;
  const hidden = `${formatCount(count, 'node')} hidden`;
  const services = cropped.services.filter((service) => service.id === 'S3');
  return { ...cropped, services, omitted: [`${hidden} while ${id} is open`, hidden] };
}

const cache = new WeakMap<ClusterModel, { readonly key: string; readonly result: ClusterModel }>();

/** Returns the same object for the same model and size, because the renderer caches by identity. */
export function cropToOpened(model: ClusterModel, area: Rect): ClusterModel {
  if (!model.opened) return model;
  const key = `${area.w} ${area.h}`;
  const known = cache.get(model);
  const result = known?.key === key ? known.result : crop(model, model.opened.id, area);
  cache.set(model, { key, result });
  return result;
}
