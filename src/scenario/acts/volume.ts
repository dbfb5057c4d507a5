import { formatClockTime } from '../../sim/aurora/narration/clock-text.ts';
import type { ClusterView, SegmentView } from '../../sim/aurora/view/view.ts';
import { nodeStatus } from '../../status/components/machines.ts';
import { type ActKinds, can, cannot, controlAway, type Deed, unless } from './act-kind.ts';
import { growsAlready, unpatchable } from './already.ts';

/** A copy by its own name, or the first on the node with this name. */
const findSegment = ({ groups }: ClusterView, id: string): SegmentView | undefined =>
  groups.flatMap(({ segments }) => segments).find((each) => each.id === id || each.host === id);

function corruption(view: ClusterView, at: string): Deed | null {
  const segment = findSegment(view, at);
  if (!segment) return null;
  const { id, group, host, pages } = segment;
  const title = 'Corrupt a page';
  const page = pages[0]?.page;
  const action =
    page === undefined
      ? cannot(title, 'This segment has no stored pages yet.')
      : can(`Corrupt page ${page} of PG ${group} on ${host}`, { op: 'corrupt', target: id, page });
  const description =
    'The stored page stops matching its checksum. The next scrub or read detects this.';
  return { ...action, short: title, description };
}

/** Whether there is anything to replace on a node. */
const isEmpty = ({ hosts }: ClusterView, id: string): string | null =>
  hosts.some((host) => host.id === id && host.segments.length === 0)
    ? `${id} holds no segments.`
    : null;

function replacement(view: ClusterView, id: string): Deed {
  const segment = view.groups.flatMap(({ segments }) => segments).find((each) => each.id === id);
  const title = segment ? `Replace this segment of PG ${segment.group}` : `Replace ${id} (repair)`;
  return {
    ...unless(
      controlAway(view) ?? isEmpty(view, id),
      can(title, { op: 'replace', target: id, reason: 'suspected' }),
    ),
    short: 'Replace',
    description: segment
      ? 'A new segment joins the protection group. Both segments stay until the new one is complete or the old one returns.'
      : 'Each of its segments is rebuilt on another node from its peers, while writes continue.',
  };
}

const relief = (view: ClusterView, id: string): Deed => ({
  ...unless(
    controlAway(view) ?? isEmpty(view, id),
    can(`Move segments off ${id} (hot disk)`, { op: 'replace', target: id, reason: 'hot' }),
  ),
  short: 'Move segments',
  description: 'Relieves a busy disk, using the same reversible membership change as a repair.',
});

function zoneLoss(view: ClusterView, id: string): Deed | null {
  const az = view.zones.find((zone) => zone.az === id)?.az;
  if (!az) return null;
  const { withoutZone } = view.control;
  const without = withoutZone === az;
  const other = withoutZone !== null && !without ? `AZ ${withoutZone} is already excluded.` : null;
  return {
    ...unless(
      controlAway(view) ?? other,
      can(
        without
          ? `Include AZ ${az} in the quorum (4 of 6)`
          : `Exclude AZ ${az} from the quorum (3 of 4)`,
        {
          op: 'extended-loss',
          az,
          on: !without,
        },
      ),
    ),
    short: without ? 'Include in quorum' : 'Exclude from quorum',
    description: without
      ? 'Its segments catch up, then the write quorum returns to 4 of 6.'
      : 'For a long outage: once the other four segments are up to date, the write quorum becomes 3 of 4.',
  };
}

function patch(view: ClusterView, id: string): Deed | null {
  const host = view.hosts.find((each) => each.id === id);
  if (!host) return null;
  return {
    ...unless(
      host.patching ? `${id} is already being patched.` : controlAway(view),
      can(`Patch ${id}`, { op: 'patch', target: host.id }),
    ),
    short: 'Patch',
    description:
      'The node restarts with new software. Only one segment of a protection group is patched at a time.',
  };
}

const zonePatch = (view: ClusterView, id: string): Deed => ({
  ...unless(
    view.control.patching.length > 0 ? 'A patch is already in progress.' : controlAway(view),
    can(`Patch AZ ${id}, node by node`, { op: 'patch', target: id }),
  ),
  short: 'Patch AZ',
  description: 'Its storage nodes restart with new software, one at a time.',
});

const writerPatch = (view: ClusterView, id: string): Deed => ({
  ...unless(
    unpatchable(view, id) ?? controlAway(view),
    can('Patch the writer (zero downtime)', { op: 'patch', target: id }),
  ),
  short: 'Patch',
  description:
    'The writer restarts when no transaction is open. Its sessions stay connected, but writes forwarded by replicas fail meanwhile.',
});

function loss({ hosts }: ClusterView, id: string): Deed | null {
  const host = hosts.find((each) => each.id === id);
  if (!host) return null;
  return {
    ...unless(
      nodeStatus(host).name === 'lost' ? `${id} is already destroyed.` : null,
      can(`Destroy ${id}`, { op: 'lose', target: host.id }),
    ),
    short: 'Destroy',
    description:
      'The node and all data on its disk are lost. If you restart it, its disk is empty.',
  };
}

const growth = (view: ClusterView): Deed => ({
  ...unless(
    controlAway(view) ?? growsAlready(view),
    can('Grow the volume by one PG', { op: 'grow' }),
  ),
  short: 'Grow',
  description:
    'Adds a 10 GB protection group on six storage nodes, two in each AZ, and raises the geometry epoch.',
});

const restoring = ({ store }: ClusterView): Deed | null =>
  store && {
    ...can('Restore to the latest restorable time', {
      op: 'restore-volume',
      toUs: store.restorableToUs,
    }),
    short: 'Restore',
    description:
      'Creates a new volume from the backup, which you can query. The current volume is not affected.',
  };

/** What becomes of copies, and of the volume that they are. */
export const VOLUME_ACTS = {
  corrupt: {
    takes: { target: ['segment'], page: { from: 0, to: 1_000_000 } },
    done: ({ target, page }) => `Page ${page} corrupted on segment ${target}`,
    flag: ({ page }) => `page ${page} corrupted`,
    breaks: () => true,
    offers: [{ id: 'corrupt', group: 'Fault', to: ['node', 'segment'], action: corruption }],
  },
  replace: {
    takes: { target: ['host', 'segment'], reason: 'reason' },
    done: ({ target }) => `Replacement of ${target} started`,
    flag: ({ target }) => `replace ${target}`,
    offers: [
      { id: 'replace', group: 'Change', to: ['node', 'segment'], action: replacement },
      { id: 'relieve', group: 'Change', to: ['node'], action: relief },
    ],
  },
  'extended-loss': {
    takes: { az: 'zone', on: 'switch' },
    done: ({ az, on }) =>
      `Availability Zone ${az} ${on ? 'excluded from the quorum' : 'included in the quorum'}`,
    flag: ({ az, on }) => `AZ ${az} ${on ? 'excluded' : 'included'}`,
    offers: [{ id: 'extended-loss', group: 'Change', to: ['zone'], action: zoneLoss }],
  },
  patch: {
    takes: { target: ['host', 'zone', 'instance'] },
    done: ({ target }, nameOf) => `Patching of ${nameOf(target)} started`,
    flag: ({ target }) => `patch ${target}`,
    offers: [
      { id: 'patch', group: 'Change', to: ['node'], action: patch },
      { id: 'patch-zone', group: 'Change', to: ['zone'], action: zonePatch },
      { id: 'patch-writer', group: 'Change', to: ['writer'], action: writerPatch },
    ],
  },
  lose: {
    takes: { target: ['host'] },
    done: ({ target }, nameOf) => `${nameOf(target)} destroyed`,
    flag: ({ target }) => `${target} destroyed`,
    breaks: () => true,
    offers: [{ id: 'lose', group: 'Fault', to: ['node'], action: loss }],
  },
  grow: {
    takes: {},
    done: () => 'New protection group requested',
    flag: () => 'grow volume',
    offers: [{ id: 'grow', group: 'Change', to: ['group', 'control'], action: growth }],
  },
  'restore-volume': {
    takes: { toUs: { from: 0, to: Number.MAX_SAFE_INTEGER } },
    done: ({ toUs }) => `Restore to ${formatClockTime(toUs)} started`,
    flag: ({ toUs }) => `restore to ${formatClockTime(toUs)}`,
    offers: [{ id: 'restore-volume', group: 'Change', to: ['S3'], action: restoring }],
  },
} satisfies Partial<ActKinds>;
