import {
  countUsedHosts,
  fleetFromView,
  type StorageFleet,
} from '../../../../analysis/fleet/fleet.ts';
import { describeSegmentState } from '../../../../graphics/scene/fleet/fleet-text.ts';
import { formatPageCounts } from '../../../../graphics/scene/fleet/page-owner-text.ts';
import { formatCount, formatNumber } from '../../../../text/format.ts';
import { formatLsn } from '../../../kit/format.ts';
import { useClusterView } from '../../../kit/hooks/page.ts';
import { usePageOwners } from '../../hooks/use-page-owners.ts';
import { DataTable } from '../frame/data-table.tsx';

const SLOTS = ['a', 'b', 'c', 'd', 'e', 'f'] as const;

function describeMember(fleet: StorageFleet, group: number, slotIndex: number): string {
  const segment = fleet.segmentAt(group, slotIndex);
  return segment ? `${segment.host.id}: ${describeSegmentState(fleet, group, segment)}` : 'none';
}

/** The table version of the fleet view, with one row per protection group. */
export function FleetTable() {
  const view = useClusterView();
  const owners = usePageOwners();
  if (!view) return null;
  const fleet = fleetFromView(view);
  return (
    <DataTable
      caption={`${formatCount(view.groups.length, 'protection group')} of 10 GB on ${formatCount(countUsedHosts(fleet), 'storage node')} (simulated).`}
      headers={[
        'Group',
        ...SLOTS.map((slot) => `Copy ${slot}`),
        'Available copies',
        'Write quorum',
        'Read quorum',
        'PGCL',
        'Membership epoch',
        'Pages by database',
      ]}
      rows={view.groups.map((group) => [
        `Group ${group.id}`,
        ...SLOTS.map((_, slotIndex) => describeMember(fleet, group.id, slotIndex)),
        `${group.healthy} of ${group.copies}`,
        group.writesOk ? 'yes' : 'no',
        group.readsOk ? 'yes' : 'no',
        formatLsn(group.pgcl),
        formatNumber(group.membershipEpoch),
        formatPageCounts(owners().groupPages(group.id)),
      ])}
    />
  );
}
