import type { ClusterView } from '../../../../sim/aurora/view/view.ts';
import { countRecordsNotBackedUp } from '../../../../status/cluster/repair.ts';
import { serviceStatus } from '../../../../status/components/service-status.ts';
import { isControlPlaneUp } from '../../../../status/components/services.ts';
import { formatClockTime } from '../../../../text/time.ts';
import { formatLsn } from '../../../kit/format.ts';
import type { EntityDetails, FactTable } from './fact.ts';
import { countFact, fact, lsnFact } from './fact.ts';
import { durableLsnFact } from './volume-facts.ts';

export function serviceDetails(view: ClusterView, id: string): EntityDetails | null {
  const status = serviceStatus(view, id);
  const facts = detailsOf(view, id);
  return status && facts && { ...facts, status };
}

function detailsOf(view: ClusterView, id: string): EntityDetails | null {
  if (id === 'control') return controlPlaneDetails(view);
  return id === 'S3' ? objectStoreDetails(view) : restoredVolumeDetails(view);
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
      countFact('Volume epoch', volume.epoch, 'epoch'),
      fact('Suspected failures', control.suspects.join(', ') || 'none'),
      fact('Failover', failover?.phase ?? 'none', 'failover'),
    ],
    facts: [
      countFact('Geometry epoch', volume.geometryEpoch, 'geometry epoch'),
      fact('Quorum model', volume.model),
      fact('Cluster endpoint points to', endpoint.writer, 'endpoint'),
      failover &&
        fact('Old and new writer', `${failover.from} → ${failover.target ?? 'not chosen yet'}`),
      growing && fact('Adding', `group ${growing.group}, geometry epoch ${growing.epoch}`),
      patching.length > 0 && fact('Patching', patching.join(', ')),
      withoutZone && fact('Removed from quorums', `AZ ${withoutZone}`),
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
      lsnFact('Backed up to LSN', store.backedUpTo, 'backup'),
      countFact('Records not backed up', countRecordsNotBackedUp(view)),
    ],
    facts: [
      durableLsnFact(view),
      fact('Latest restorable time', formatClockTime(store.restorableToUs), 'PITR'),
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
      fact('Restore point', formatClockTime(asOfUs), 'PITR'),
      fact('Durable LSN (VDL)', vdl === null ? 'not known yet' : formatLsn(vdl), 'VDL'),
      fact('Progress', `${percent}%`),
    ],
  };
}
