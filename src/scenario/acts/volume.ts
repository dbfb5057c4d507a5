import type { ClusterView, SegmentView } from '../../sim/aurora/view/view.ts';
import { formatNumber } from '../../text/format.ts';
import { formatClockTime } from '../../text/time.ts';
import { type ActDefinitions, type Action, createAction, enabledAction } from './act-definition.ts';
import {
  controlPlaneDownReason,
  whyActIsNoOp,
  whyCannotGrow,
  whyCannotPatchInstance,
} from './preconditions.ts';

/** Returns the segment with this ID, or the first segment on the storage node with this ID. */
const findSegment = ({ groups }: ClusterView, id: string): SegmentView | undefined =>
  groups.flatMap(({ segments }) => segments).find((each) => each.id === id || each.host === id);

function corruptPageAction(view: ClusterView, targetId: string): Action | null {
  const segment = findSegment(view, targetId);
  if (!segment) return null;
  const { id, group, host, pages } = segment;
  const title = 'Corrupt a page';
  const page = pages[0]?.page;
  return createAction({
    title: page === undefined ? title : `Corrupt page ${page} of group ${group} on ${host}`,
    act: page === undefined ? null : { op: 'corrupt', target: id, page },
    reason: page === undefined ? 'This copy has no stored pages yet.' : null,
    shortTitle: title,
    description:
      'The stored page stops matching its checksum. The next scrub or read detects this.',
  });
}

const noSegmentsReason = ({ hosts }: ClusterView, id: string): string | null =>
  hosts.some((host) => host.id === id && host.segments.length === 0)
    ? `${id} holds no copies.`
    : null;

function replaceAction(view: ClusterView, id: string): Action {
  const segment = view.groups.flatMap(({ segments }) => segments).find((each) => each.id === id);
  const title = segment ? `Replace this copy of group ${segment.group}` : `Replace ${id} (repair)`;
  return createAction({
    title,
    act: { op: 'replace', target: id, reason: 'suspected' },
    reason: controlPlaneDownReason(view) ?? noSegmentsReason(view, id),
    shortTitle: 'Replace',
    description: segment
      ? 'A new copy joins the protection group. Both copies stay until the new one is complete or the old one returns.'
      : 'Each of its copies is rebuilt on another node from its peers, while writes continue.',
  });
}

const moveOffHotDiskAction = (view: ClusterView, id: string): Action =>
  createAction({
    title: `Move copies off ${id} (hot disk)`,
    act: { op: 'replace', target: id, reason: 'hot' },
    reason: controlPlaneDownReason(view) ?? noSegmentsReason(view, id),
    shortTitle: 'Move copies',
    description: 'Relieves a busy disk, using the same reversible membership change as a repair.',
  });

function toggleZoneExclusionAction(view: ClusterView, id: string): Action | null {
  const az = view.zones.find((zone) => zone.az === id)?.az;
  if (!az) return null;
  const { withoutZone } = view.control;
  const isExcluded = withoutZone === az;
  const conflictReason =
    withoutZone !== null && !isExcluded ? `AZ ${withoutZone} is already excluded.` : null;
  return createAction({
    title: isExcluded
      ? `Include AZ ${az} in the quorum (4 of 6)`
      : `Exclude AZ ${az} from the quorum (3 of 4)`,
    act: { op: 'extended-loss', az, on: !isExcluded },
    reason: controlPlaneDownReason(view) ?? conflictReason,
    shortTitle: isExcluded ? 'Include in quorum' : 'Exclude from quorum',
    description: isExcluded
      ? 'Its copies catch up, then the write quorum returns to 4 of 6.'
      : 'For a long outage: once the other four copies are up to date, the write quorum becomes 3 of 4.',
  });
}

function patchNodeAction(view: ClusterView, id: string): Action | null {
  const host = view.hosts.find((each) => each.id === id);
  if (!host) return null;
  return createAction({
    title: `Patch ${id}`,
    act: { op: 'patch', target: host.id },
    reason: host.patching ? `${id} is already being patched.` : controlPlaneDownReason(view),
    shortTitle: 'Patch',
    description:
      'The node restarts with new software. Only one copy of a protection group is patched at a time.',
  });
}

const patchZoneAction = (view: ClusterView, id: string): Action =>
  createAction({
    title: `Patch AZ ${id}, node by node`,
    act: { op: 'patch', target: id },
    reason:
      view.control.patching.length > 0
        ? 'A patch is already in progress.'
        : controlPlaneDownReason(view),
    shortTitle: 'Patch AZ',
    description: 'Its storage nodes restart with new software, one at a time.',
  });

const patchWriterAction = (view: ClusterView, id: string): Action =>
  createAction({
    title: 'Patch the writer (zero downtime)',
    act: { op: 'patch', target: id },
    reason: whyCannotPatchInstance(view, id) ?? controlPlaneDownReason(view),
    shortTitle: 'Patch',
    description:
      'The writer restarts when no transaction is open. Its sessions stay connected, but writes forwarded by replicas fail meanwhile.',
  });

function destroyNodeAction(view: ClusterView, id: string): Action | null {
  const host = view.hosts.find((each) => each.id === id);
  if (!host) return null;
  return createAction({
    title: `Destroy ${id}`,
    act: { op: 'lose', target: host.id },
    reason: whyActIsNoOp(() => view, { op: 'lose', target: id }),
    shortTitle: 'Destroy',
    description:
      'The node and all data on its disk are lost. If you restart it, its disk is empty.',
  });
}

const growVolumeAction = (view: ClusterView): Action =>
  createAction({
    title: 'Grow the volume by one group',
    act: { op: 'grow' },
    reason: controlPlaneDownReason(view) ?? whyCannotGrow(view),
    shortTitle: 'Grow',
    description:
      'Adds a 10 GB protection group on six storage nodes, two in each AZ, and raises the geometry epoch.',
  });

const restoreVolumeAction = ({ store }: ClusterView): Action | null =>
  store && {
    ...enabledAction('Restore to the latest restorable time', {
      op: 'restore-volume',
      toUs: store.restorableToUs,
    }),
    shortTitle: 'Restore',
    description:
      'Creates a new volume from the backup, which you can query. The current volume is not affected.',
  };

/** Acts on segments and the volume: corruption, loss, replacement, patching, growth and restore. */
export const VOLUME_ACTS = {
  corrupt: {
    fields: { target: ['segment'], page: { min: 0, max: 1_000_000 } },
    describe: ({ target, page }) => `Page ${page} corrupted on copy ${target}`,
    flagText: ({ page }) => `page ${page} corrupted`,
    isFault: () => true,
    providers: [
      { id: 'corrupt', group: 'Fault', targets: ['node', 'segment'], action: corruptPageAction },
    ],
  },
  replace: {
    fields: { target: ['host', 'segment'], reason: 'reason' },
    describe: ({ target }) => `Replacement of ${target} started`,
    flagText: ({ target }) => `replace ${target}`,
    providers: [
      { id: 'replace', group: 'Change', targets: ['node', 'segment'], action: replaceAction },
      { id: 'relieve', group: 'Change', targets: ['node'], action: moveOffHotDiskAction },
    ],
  },
  'extended-loss': {
    fields: { az: 'zone', on: 'boolean' },
    describe: ({ az, on }) =>
      `Availability Zone ${az} ${on ? 'excluded from the quorum' : 'included in the quorum'}`,
    flagText: ({ az, on }) => `AZ ${az} ${on ? 'excluded' : 'included'}`,
    providers: [
      {
        id: 'extended-loss',
        group: 'Change',
        targets: ['zone'],
        action: toggleZoneExclusionAction,
      },
    ],
  },
  patch: {
    fields: { target: ['host', 'zone', 'instance'] },
    describe: ({ target }, nameOf) => `Patching of ${nameOf(target)} started`,
    flagText: ({ target }) => `patch ${target}`,
    providers: [
      { id: 'patch', group: 'Change', targets: ['node'], action: patchNodeAction },
      { id: 'patch-zone', group: 'Change', targets: ['zone'], action: patchZoneAction },
      { id: 'patch-writer', group: 'Change', targets: ['writer'], action: patchWriterAction },
    ],
  },
  lose: {
    fields: { target: ['host'] },
    describe: ({ target }, nameOf) => `${nameOf(target)} destroyed`,
    flagText: ({ target }) => `${target} destroyed`,
    isFault: () => true,
    providers: [{ id: 'lose', group: 'Fault', targets: ['node'], action: destroyNodeAction }],
  },
  grow: {
    fields: { count: { min: 1, max: 1_000, isOptional: true } },
    describe: ({ count = 1 }) =>
      `${count > 1 ? `${formatNumber(count)} new protection groups` : 'New protection group'} requested`,
    flagText: () => 'grow volume',
    providers: [
      { id: 'grow', group: 'Change', targets: ['group', 'control'], action: growVolumeAction },
    ],
  },
  'restore-volume': {
    fields: { toUs: { min: 0, max: Number.MAX_SAFE_INTEGER } },
    describe: ({ toUs }) => `Restore to ${formatClockTime(toUs)} started`,
    flagText: ({ toUs }) => `restore to ${formatClockTime(toUs)}`,
    providers: [
      { id: 'restore-volume', group: 'Change', targets: ['S3'], action: restoreVolumeAction },
    ],
  },
} satisfies Partial<ActDefinitions>;
