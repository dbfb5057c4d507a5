import { sum } from 'd3-array';
import type { GroupPages } from '../../../../analysis/cluster/pages/page-owners.ts';
import { groupStatusText } from '../../../../analysis/wording/group-status.ts';
import {
  findSegment,
  findSegments,
  segmentStatusText,
} from '../../../../app/selectors/segments.ts';
import type { ClusterView, GroupView, SegmentView } from '../../../../sim/aurora/view/view.ts';
import type { QuorumSlotView } from '../../../../sim/aurora/volume/control-views.ts';
import { countGroupCopies } from '../../../../status/cluster/group-copies.ts';
import { nodeStatusWithSegments } from '../../../../status/components/node-with-segments.ts';
import { findHostView, isDownOrDestroyed, isUp } from '../../../../status/components/nodes.ts';
import { type SegmentStatus, segmentStatus } from '../../../../status/components/segments.ts';
import { findZoneView, hostsInZone, zoneStatus } from '../../../../status/components/zones.ts';
import { formatCount, formatNumber } from '../../../../text/format.ts';
import { formatLsn } from '../../../kit/format.ts';
import type { EntityDetails, FactTable, InspectorFact, OptionalFact } from './fact.ts';
import { countFact, fact, lsnFact } from './fact.ts';
import { truncationFact } from './volume-facts.ts';

export function storageNodeDetails(view: ClusterView, id: string): EntityDetails | null {
  const host = findHostView(view, id);
  if (!host) return null;
  const segments = findSegments(view, host.segments);
  return {
    kind: 'Storage node',
    name: host.id,
    location: `AZ ${host.az}, ${groupsText(segments)}`,
    status: nodeStatusWithSegments(view, host),
    keyFacts: [countFact('Disk queue depth', host.diskQueue), ...logFacts(segments)],
    facts: [
      fact('Disk', host.slow ? '10× slower' : 'normal'),
      fact('Network', host.isolated ? 'partitioned' : 'connected'),
      fact('Next incoming message', host.dropNext ? 'will be dropped' : 'will be delivered'),
      host.cutFrom.length > 0 && fact('Cannot reach', host.cutFrom.join(', ')),
    ],
    tables: [
      {
        caption: 'Copies on this node',
        columns: ['Copy', 'SCL', 'Gaps', 'State'],
        rows: segments.map((segment) => [
          `Group ${segment.group} · ${segment.slot}`,
          formatLsn(segment.scl),
          segment.ahead.length > 0 ? formatNumber(segment.ahead.length) : 'none',
          segmentStatusText(view, segment),
        ]),
      },
    ],
  };
}

const groupsText = ([first, ...more]: readonly SegmentView[]): string => {
  if (!first) return 'no copies';
  return more.length === 0
    ? `group ${first.group}`
    : formatCount(more.length + 1, 'copy', 'copies');
};

function logFacts(segments: readonly SegmentView[]): readonly InspectorFact[] {
  const gaps = sum(segments, ({ ahead }) => ahead.length);
  const pending = sum(segments, ({ pages }) => pages.filter(({ chain }) => chain > 0).length);
  return [
    fact('Gaps in log', gaps > 0 ? formatNumber(gaps) : 'none', 'gap'),
    countFact('Pages with pending redo', pending, 'coalescing'),
  ];
}

export function groupDetails(
  view: ClusterView,
  id: number,
  pagesOf: (group: number) => GroupPages | null,
): EntityDetails | null {
  const group = view.groups[id];
  if (!group) return null;
  const pages = pagesOf(id);
  return {
    kind: 'Protection group',
    name: `Group ${id}`,
    location: `pages ${group.firstPage}–${group.lastPage}`,
    description: `${countGroupCopies(view)[id]?.left} of ${group.copies} copies up: ${groupStatusText(view, group)}.`,
    keyFacts: [
      lsnFact('Complete LSN (PGCL)', group.pgcl, 'PGCL'),
      lsnFact('Latest LSN', group.tail, 'LSN'),
    ],
    facts: [
      fact('Write quorum', group.writeText, 'write quorum'),
      fact('Read quorum (for recovery)', group.readText, 'read quorum'),
      fact('Writes', group.writesOk ? 'possible' : 'blocked: no write quorum'),
      fact('Crash recovery', group.readsOk ? 'possible' : 'blocked: no read quorum', 'recovery'),
      countFact('Membership epoch', group.membershipEpoch, 'membership epoch'),
      ...group.places.map(replacementFact),
      fact('Pages', `${group.firstPage}–${group.lastPage} (representing 10 GB)`),
    ],
    tables: [segmentsTable(view, group), pages && ownersTable(pages)],
  };
}

const segmentsTable = (view: ClusterView, group: GroupView) => ({
  caption: 'Copies',
  columns: ['Member', 'Node', 'SCL', 'State'],
  rows: group.segments.map((segment) => [
    segment.member,
    segment.host,
    formatLsn(segment.scl),
    segmentStatusText(view, segment),
  ]),
});

const ownersTable = (group: GroupPages): FactTable => ({
  caption: 'Pages by owner (storage nodes do not track ownership)',
  columns: ['Owner', 'Contents', 'Count', 'Pages'],
  rows: [
    ...group.databases.flatMap(({ database, tables }) =>
      tables.map(({ table, pages }) => [database, `table ${table}`, ...pageCountAndRanges(pages)]),
    ),
    ...SYSTEM_PAGE_KINDS.flatMap(([kind, label]) =>
      group[kind].length > 0 ? [['system', label, ...pageCountAndRanges(group[kind])]] : [],
    ),
    ['none', 'free', ...pageCountAndRanges(group.free)],
  ],
});

const SYSTEM_PAGE_KINDS = [
  ['catalogue', 'catalog'],
  ['undo', 'undo log'],
  ['map', 'free page map'],
] as const;

const pageCountAndRanges = (pages: readonly number[]): readonly string[] => [
  formatNumber(pages.length),
  formatPageRanges(pages),
];

/** Formats ascending page numbers as ranges, such as "5–7, 9". */
function formatPageRanges(pages: readonly number[]): string {
  const ranges: { readonly from: number; to: number }[] = [];
  for (const page of pages) {
    const last = ranges.at(-1);
    if (last?.to === page - 1) last.to = page;
    else ranges.push({ from: page, to: page });
  }
  const parts = ranges.map(({ from, to }) => (from === to ? `${from}` : `${from}–${to}`));
  return parts.join(', ') || 'none';
}

const replacementFact = ({ member, replacement }: QuorumSlotView): OptionalFact =>
  replacement &&
  fact(
    `Replacing copy ${member} with ${replacement.member}`,
    replacement.hydrated
      ? `fully copied to ${replacement.host}`
      : `${replacement.percent}% copied to ${replacement.host}`,
    'hydration',
  );

const STORAGE_STEP_LABELS = [
  'Receive redo records',
  'Persist and acknowledge',
  'Sort records and find gaps',
  'Gossip with peers',
  'Coalesce records into pages',
  'Back up to S3',
  'Garbage collect old versions',
  'Validate page checksums',
];

export function segmentDetails(view: ClusterView, id: string): EntityDetails | null {
  const segment = findSegment(view, id);
  if (!segment) return null;
  return {
    kind: 'Copy (segment)',
    name: `Group ${segment.group} on ${segment.host}`,
    location: `AZ ${segment.az}`,
    status: segmentStatus(view, segment),
    description: describeSegment(view, segment),
    keyFacts: [
      ...logFacts([segment]),
      countFact('Redo records in log', segment.hotRecords, 'redo record'),
    ],
    facts: [
      lsnFact('Segment complete LSN (SCL)', segment.scl, 'SCL'),
      fact('Slot in protection group', segment.slot),
      lsnFact('Highest LSN stored', segment.highest),
      lsnFact('SCL acked to the writer', segment.ackedScl, 'acknowledgement'),
      lsnFact('Garbage collected to LSN', segment.floor),
      lsnFact('Min read point (PGMRPL)', segment.pgmrpl, 'PGMRPL'),
      lsnFact('Backed up to LSN', segment.backedUpTo, 'backup'),
      fact('Type', segment.kind === 'full' ? 'full (log and pages)' : 'tail (log only)', 'F/T'),
      countFact('Volume epoch', segment.epochs.volume, 'epoch'),
      countFact('Membership epoch', segment.epochs.membership, 'membership epoch'),
      countFact('Geometry epoch', segment.epochs.geometry, 'geometry epoch'),
      ...segment.ranges.map(truncationFact),
      ...segment.damage.map(({ page, state }) =>
        fact(`Corruption in page ${page}`, state, 'scrub'),
      ),
      ...segment.steps.flatMap((times, index) =>
        times > 0 ? [fact(STORAGE_STEP_LABELS[index] ?? '', formatCount(times, 'time'))] : [],
      ),
    ],
    tables: [
      {
        caption: 'Materialized pages, newest first',
        columns: ['Page', 'Page LSN', 'Pending redo'],
        rows: segment.pages
          .slice(0, 12)
          .map(({ page, lsn, chain }) => [String(page), formatLsn(lsn), formatNumber(chain)]),
      },
    ],
  };
}

function describeSegment(view: ClusterView, segment: SegmentView): string {
  switch (segmentStatus(view, segment).name) {
    case 'down':
    case 'empty':
      return findHostView(view, segment.host)?.segments.includes(segment.id)
        ? 'Its data is still on the storage node’s disk.'
        : 'Its data was lost with the storage node’s disk.';
    case 'hydrating':
      return `This copy is ${segment.percent ?? 0}% complete. It counts toward the write quorum, but not yet the read quorum.`;
    case 'suspected':
      return 'A replacement copy is being built. This one can still rejoin if it recovers first.';
    case 'replaced':
      return 'This copy has been replaced. It is no longer in any quorum and rejects requests.';
    case 'pending':
      return 'This copy has not been created yet.';
    default:
  }
  if (segment.ahead.length === 0) return '';
  return `Redo records after LSN ${formatLsn(segment.scl)} are missing. Gossip will fetch them from peers.`;
}

/** The statuses of segments that cannot serve reads because they are unavailable or incomplete. */
const UNREADABLE_STATUSES: readonly SegmentStatus['name'][] = [
  'replaced',
  'down',
  'empty',
  'pending',
  'hydrating',
];

/**
 * Describes how much of the volume an AZ holds by itself. A protection group counts only if it has
 * a readable segment in that AZ.
 */
function completenessText(view: ClusterView, az: string): string {
  const readableCounts = view.groups.map(
    ({ segments }) =>
      segments.filter(
        (segment) =>
          segment.az === az && !UNREADABLE_STATUSES.includes(segmentStatus(view, segment).name),
      ).length,
  );
  const coveredGroups = readableCounts.filter((copies) => copies > 0).length;
  const fewest = Math.min(...readableCounts);
  const bound = readableCounts.some((copies) => copies > fewest) ? 'at least ' : '';
  if (coveredGroups === view.groups.length) return `all (${bound}${fewest} of 6 copies)`;
  return `${coveredGroups} of ${formatCount(view.groups.length, 'group')}`;
}

export function zoneDetails(view: ClusterView, az: string): EntityDetails | null {
  const zone = findZoneView(view, az);
  if (!zone) return null;
  const hosts = hostsInZone(view, az);
  const segments = findSegments(
    view,
    hosts.flatMap((host) => host.segments),
  );
  const upCount = hosts.filter(isUp).length;
  const instances = view.instances.filter((each) => each.az === az);
  return {
    kind: 'Availability Zone',
    name: `AZ ${az}`,
    status: zoneStatus(view, zone),
    keyFacts: [
      fact('Storage nodes up', `${upCount} of ${hosts.length}`, 'node'),
      countFact('Copies', segments.length, 'segment'),
      fact('Instances', instances.map(({ id }) => id).join(', ') || 'none'),
    ],
    facts: [
      fact('Volume data in this AZ', completenessText(view, az)),
      countFact('Copies down', segments.filter(isDownOrDestroyed).length),
    ],
    tables: [
      {
        caption: 'Storage nodes',
        columns: ['Node', 'State', 'Copies'],
        rows: hosts.map((host) => [
          host.id,
          nodeStatusWithSegments(view, host).label,
          formatNumber(host.segments.length),
        ]),
      },
    ],
  };
}
