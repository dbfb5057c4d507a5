/** Chooses the one protection group that the wires, the count and the value belong to. */
import type { GroupView } from '../../../sim/aurora/view/view.ts';
import { countGroupCopies } from '../../../status/cluster/group-copies.ts';
import { lastWrittenGroupId } from '../../../status/components/groups.ts';
import { findRecoveringInstance } from '../../../status/components/nodes.ts';
import { groupOfPage } from '../../requests/row/latest-page.ts';
import type { ClusterOptions, ClusterSource } from '../options.ts';
import { groupOfWrite } from '../row.ts';
import { openedGroupId } from '../tiles/has-tiles.ts';

/** Returns the group of the followed request, or the one that holds back commits, or the latest write's. */
export function writtenGroup(source: ClusterSource, { follows, keeps }: ClusterOptions): GroupView {
  const { view, group } = source;
  if (follows) return group;
  const groupOf = (id: number | null | undefined) => view.groups[id ?? -1];
  // A recovery needs every group, so it waits for any that has no quorum.
  const awaited =
    findRecoveringInstance(view) && countGroupCopies(view).find(({ shortfall }) => shortfall > 0);
  return (
    groupOf(awaited?.id ?? view.volume.blockingRecord?.group) ??
    (keeps?.row ? groupOfPage(source, keeps.row.page) : undefined) ??
    groupOfWrite(source) ??
    groupOf(lastWrittenGroupId(view)) ??
    group
  );
}

/** Returns the group whose nodes are rows while something is opened, or null to draw tiles. */
export function openedGroup(source: ClusterSource, options: ClusterOptions): GroupView | null {
  const { view } = source;
  const { opened, follows, pickedGroup } = options;
  const groupId = openedGroupId(opened);
  if (groupId !== null) return view.groups[groupId] ?? null;
  const picked = view.groups[pickedGroup ?? -1];
  if (view.instances.some(({ id }) => id === opened?.id))
    return (follows ? undefined : picked) ?? writtenGroup(source, options);
  if (!view.hosts.some(({ id }) => id === opened?.id)) return null;
  const candidates = [follows ? source.group : undefined, picked, ...view.groups];
  return (
    candidates.find((each) => each?.segments.some(({ host }) => host === opened?.id)) ??
    source.group
  );
}
