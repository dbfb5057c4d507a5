/** Leaves storage nodes out of a picture that is too short for them, and says so. */

import { sum } from 'd3-array';
import type { ClusterModel, NodeModel } from '../../../../analysis/cluster/model.ts';
import { formatCount } from '../../../../text/format.ts';
import { isAbout } from '../../../../text/subject.ts';
import type { Rect } from '../../drawing/display-list.ts';
import { layoutCluster, shapeOf } from './layout.ts';

/** A lower row has no space for its name. */
const MIN_NAMED_ROW_PX = 11;
/** In a taller picture, every row has its name. */
const SHORT_PICTURE_PX = 300;

export const keepNodes = (
  model: ClusterModel,
  isKept: (node: NodeModel) => boolean,
): ClusterModel => ({
  ...model,
  zones: model.zones.map((zone) => ({ ...zone, nodes: zone.nodes.filter(isKept) })),
});

export const isFollowedNode = ({ marks, segments }: NodeModel): boolean =>
  !marks || segments.some(({ isFollowed }) => isFollowed);

const nodeCount = ({ zones }: ClusterModel): number => sum(zones, ({ nodes }) => nodes.length);

/** Adds the note that counts the nodes that `cropped` lacks. It takes the control plane's place. */
export function withOmittedNote(
  whole: ClusterModel,
  cropped: ClusterModel,
  reason: string,
): ClusterModel {
  const count = nodeCount(whole) - nodeCount(cropped);
  if (count === 0) return whole;
  const hidden = `${formatCount(count, 'node')} hidden`;
  const services = cropped.services.filter((service) => service.id === 'S3');
  return { ...cropped, services, omitted: [`${hidden} ${reason}`, hidden] };
}

/** Keeps only the followed protection group and failed nodes, if the rows would have no names. */
export function cropToGroup(model: ClusterModel, area: Rect): ClusterModel {
  const hasSpareRows = model.zones.some(({ nodes }) => nodes.length > 2);
  const isAboutAllNodes = model.disk === 'all segments' || model.log.isWhole || model.volume;
  if (area.h >= SHORT_PICTURE_PX || !hasSpareRows || isAboutAllNodes) return model;
  const rows = [...layoutCluster(shapeOf(model), area).nodes.values()];
  if (rows.every(({ box }) => box.h >= MIN_NAMED_ROW_PX)) return model;
  const group = keepNodes(
    model,
    (node) => isFollowedNode(node) || isAbout(model.subject, node.id) || node.health !== 'up',
  );
  return withOmittedNote(model, group, 'for lack of space');
}
