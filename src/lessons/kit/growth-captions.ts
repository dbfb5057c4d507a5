/** The captions of a growing volume, which the story and the first screen share. */
import { range, sum } from 'd3-array';
import { type Growth, hasNoWriteWaited } from '../../analysis/cluster/volume/growth.ts';
import { CURRENT_VOLUME_LIMIT } from '../../sim/aurora/settings/volume-limits.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { AZS } from '../../sim/aurora/volume/topology.ts';
import { isNodeReachable } from '../../status/components/nodes.ts';
import type { ActionLine, Caption } from '../../text/caption.ts';
import { formatCount, spellNumber } from '../../text/format.ts';
import type { PartId } from '../../text/subject.ts';

export const GROW_LABEL = 'Grow the volume';
export const GROWING_DETAIL = 'We add the groups ahead of the data, while clients keep writing.';

const newGroupParts = (firstGroup: number, count: number): readonly PartId[] =>
  range(firstGroup, firstGroup + count).map((id) => `new-group:${id}` as const);

/** A group has two nodes in each zone. Those of a zone that is down get their copies later. */
const countNodesOfNewGroup = ({ hosts }: ClusterView): number =>
  sum(AZS, (az) =>
    Math.min(2, hosts.filter((host) => host.az === az && isNodeReachable(host)).length),
  );

export const growingLine = (firstGroup: number, count: number, view: ClusterView): ActionLine => ({
  id: 'volume.growing',
  headline: `Each new group of 10\u00a0GB lands on ${spellNumber(countNodesOfNewGroup(view))} nodes.`,
  claim: { groups: { min: firstGroup, max: firstGroup + count } },
  subject: { parts: newGroupParts(firstGroup, count), phrase: 'Each new group' },
});

/** `maxGroups` is the run's own limit, which lies far below Aurora's. */
export function grownCaption(growth: Growth, maxGroups: number): Caption {
  const { firstGroup, addedUs, fromUs, endUs } = growth;
  const groups = firstGroup + addedUs.length;
  const isSmooth = hasNoWriteWaited(growth);
  const { size, source } = CURRENT_VOLUME_LIMIT;
  const counted = formatCount(groups, 'group');
  return {
    id: 'volume.grown',
    headline: `The volume grew to ${counted}${isSmooth ? ', and no write waited' : ''}.`,
    detail:
      groups < maxGroups
        ? `We added ${spellNumber(addedUs.length)} ahead of the data. Aurora adds them as data grows, up to ${size}, per the ${source}.`
        : `This simulation stops there. Aurora adds groups as data grows, up to ${size}, per the ${source}.`,
    claim: {
      groups,
      volumeLimit: { tib: Number.parseInt(size, 10), groups: CURRENT_VOLUME_LIMIT.groups },
      ...(isSmooth && { growthDelaysNoWrite: { fromUs, toUs: endUs } }),
    },
    subject: { parts: newGroupParts(firstGroup, addedUs.length), phrase: counted },
  };
}
