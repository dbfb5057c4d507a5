import type { ClusterView } from '../../../../sim/aurora/view/view.ts';
import { countRecordsNotBackedUp } from '../../../../status/cluster/repair.ts';
import { serviceStatus } from '../../../../status/components/service-status.ts';
import { isControlPlaneUp } from '../../../../status/components/services.ts';
import { formatNumber } from '../../../../text/format.ts';
import { formatClockTime } from '../../../../text/time.ts';
import { formatLsn } from '../../../kit/format.ts';
import type { EntityDetails, FactTable } from './fact.ts';
import { durableLsnFact } from './volume-facts.ts';

/** Returns the details of a service: the control plane, the object store or a restored volume. */
export function serviceDetails(view: ClusterView, id: string): EntityDetails | null {
  const status = serviceStatus(view, id);
  const facts =
    id === 'control'
      ? controlPlaneDetails(view)
      : id === 'S3'
        ? objectStoreDetails(view)
        : restoredVolumeDetails(view);
  return status && facts && { ...facts, status };
}

function controlPlaneDetails(view: ClusterView): EntityDetails {
  const { control, volume, endpoint } = view;
  const { failover, growing, patching, withoutZone } = control;
  return {
    name: 'Control plane',
    description: isControlPlaneUp(view)
      ? 'The control plane tracks epochs and group membership, monitors instances, and replaces failed copies.'
      : 'Reads and writes do not need the control plane, but failover, repair, and volume growth have to wait for it.',
    keyFacts: [
      { label: 'Volume epoch', term: 'epoch', value: formatNumber(volume.epoch) },
      { label: 'Suspected failures', value: control.suspects.join(', ') || 'none' },
      { label: 'Failover', term: 'failover', value: failover?.phase ?? 'none' },
    ],
    facts: [
      {
        label: 'Geometry epoch',
        term: 'geometry epoch',
        value: formatNumber(volume.geometryEpoch),
      },
      { label: 'Quorum model', value: volume.model },
      { label: 'Cluster endpoint points to', term: 'endpoint', value: endpoint.writer },
      failover && {
        label: 'Old and new writer',
        value: `${failover.from} → ${failover.target ?? 'not chosen yet'}`,
      },
      growing && {
        label: 'Adding',
        value: `group ${growing.group}, geometry epoch ${growing.epoch}`,
      },
      patching.length > 0 && { label: 'Patching', value: patching.join(', ') },
      withoutZone && { label: 'Removed from quorums', value: `AZ ${withoutZone}` },
    ],
    tables: [repairTable(view)],
  };
}

const repairTable = ({ groups }: ClusterView): FactTable => ({
  caption: 'Copies being replaced',
  columns: ['Group', 'Old', 'New', 'Node', 'Copied'],
  rows: groups.flatMap(({ id, places }) =>
    places.flatMap(({ member, replacement }) =>
      replacement
        ? [[`${id}`, member, replacement.member, replacement.host, `${replacement.percent}%`]]
        : [],
    ),
  ),
});

function objectStoreDetails(view: ClusterView): EntityDetails | null {
  const { store } = view;
  if (!store) return null;
  return {
    kind: 'Object store',
    name: 'S3',
    description:
      'Storage nodes continuously back up redo records and pages here. Instances are not involved.',
    keyFacts: [
      { label: 'Backed up to LSN', term: 'backup', value: formatLsn(store.backedUpTo) },
      {
        label: 'Records not backed up',
        value: formatNumber(countRecordsNotBackedUp(view)),
      },
    ],
    facts: [
      durableLsnFact(view),
      {
        label: 'Latest restorable time',
        term: 'PITR',
        value: formatClockTime(store.restorableToUs),
      },
    ],
  };
}

function restoredVolumeDetails({ restored }: ClusterView): EntityDetails | null {
  if (!restored) return null;
  const { asOfUs, vdl, percent } = restored;
  return {
    kind: 'Restored volume',
    name: 'restored',
    description:
      'This is a new volume, restored from the backup. You can query it once the restore finishes. The original volume is unaffected.',
    keyFacts: [
      { label: 'Restore point', term: 'PITR', value: formatClockTime(asOfUs) },
      {
        label: 'Durable LSN (VDL)',
        term: 'VDL',
        value: vdl === null ? 'not known yet' : formatLsn(vdl),
      },
      { label: 'Progress', value: `${percent}%` },
    ],
  };
}
