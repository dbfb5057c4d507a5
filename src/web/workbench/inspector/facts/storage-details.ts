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
    keyFacts: [
      { label: 'Disk queue depth', value: formatNumber(host.diskQueue) },
      ...logFacts(segments),
    ],
    facts: [
      { label: 'Disk', value: host.slow ? '10× slower' : 'normal' },
      { label: 'Network', value: host.isolated ? 'partitioned' : 'connected' },
      {
        label: 'Next incoming message',
        value: host.dropNext ? 'will be dropped' : 'will be delivered',
      },
      host.cutFrom.length > 0 && { label: 'Cannot reach', value: host.cutFrom.join(', ') },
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
    { label: 'Gaps in log', term: 'gap', value: gaps > 0 ? formatNumber(gaps) : 'none' },
    { label: 'Pages with pending redo', term: 'coalescing', value: formatNumber(pending) },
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
      { label: 'Complete LSN (PGCL)', term: 'PGCL', value: formatLsn(group.pgcl) },
      { label: 'Latest LSN', term: 'LSN', value: formatLsn(group.tail) },
    ],
    facts: [
      { label: 'Write quorum', term: 'write quorum', value: group.writeText },
      { label: 'Read quorum (for recovery)', term: 'read quorum', value: group.readText },
      { label: 'Writes', value: group.writesOk ? 'possible' : 'blocked: no write quorum' },
      {
        label: 'Crash recovery',
        term: 'recovery',
        value: group.readsOk ? 'possible' : 'blocked: no read quorum',
      },
      {
        label: 'Membership epoch',
        term: 'membership epoch',
        value: formatNumber(group.membershipEpoch),
      },
      ...group.places.map(replacementFact),
      { label: 'Pages', value: `${group.firstPage}–${group.lastPage} (representing 10 GB)` },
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

/**
 * Returns a table of a protection group's pages by owner: user tables first, then system pages,
 * then free pages.
 */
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

/**
 * Returns a fact with the progress of the segment that is replacing this member, if there is one.
 */
const replacementFact = ({ member, replacement }: QuorumSlotView): OptionalFact =>
  replacement && {
    label: `Replacing copy ${member} with ${replacement.member}`,
    term: 'hydration',
    value: replacement.hydrated
      ? `fully copied to ${replacement.host}`
      : `${replacement.percent}% copied to ${replacement.host}`,
  };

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
      {
        label: 'Redo records in log',
        term: 'redo record',
        value: formatNumber(segment.hotRecords),
      },
    ],
    facts: [
      { label: 'Segment complete LSN (SCL)', term: 'SCL', value: formatLsn(segment.scl) },
      { label: 'Slot in protection group', value: segment.slot },
      { label: 'Highest LSN stored', value: formatLsn(segment.highest) },
      {
        label: 'SCL acked to the writer',
        term: 'acknowledgement',
        value: formatLsn(segment.ackedScl),
      },
      { label: 'Garbage collected to LSN', value: formatLsn(segment.floor) },
      { label: 'Min read point (PGMRPL)', term: 'PGMRPL', value: formatLsn(segment.pgmrpl) },
      { label: 'Backed up to LSN', term: 'backup', value: formatLsn(segment.backedUpTo) },
      {
        label: 'Type',
        term: 'F/T',
        value: segment.kind === 'full' ? 'full (log and pages)' : 'tail (log only)',
      },
      { label: 'Volume epoch', term: 'epoch', value: formatNumber(segment.epochs.volume) },
      {
        label: 'Membership epoch',
        term: 'membership epoch',
        value: formatNumber(segment.epochs.membership),
      },
      {
        label: 'Geometry epoch',
        term: 'geometry epoch',
        value: formatNumber(segment.epochs.geometry),
      },
      ...segment.ranges.map(truncationFact),
      ...segment.damage.map(({ page, state }) => ({
        label: `Corruption in page ${page}`,
        term: 'scrub' as const,
        value: state,
      })),
      ...segment.steps.flatMap((times, index) =>
        times > 0
          ? [{ label: STORAGE_STEP_LABELS[index] ?? '', value: formatCount(times, 'time') }]
          : [],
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
      { label: 'Storage nodes up', term: 'node', value: `${upCount} of ${hosts.length}` },
      { label: 'Copies', term: 'segment', value: formatNumber(segments.length) },
      { label: 'Instances', value: instances.map(({ id }) => id).join(', ') || 'none' },
    ],
    facts: [
      { label: 'Volume data in this AZ', value: completenessText(view, az) },
      { label: 'Copies down', value: formatNumber(segments.filter(isDownOrDestroyed).length) },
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
