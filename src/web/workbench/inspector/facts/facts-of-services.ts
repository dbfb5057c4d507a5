import { formatClockTime } from '../../../../sim/aurora/narration/clock-text.ts';
import type { ClusterView } from '../../../../sim/aurora/view/view.ts';
import { isControlPlaneUp, serviceStatus } from '../../../../status/components/services.ts';
import { formatNumber } from '../../../../text/format.ts';
import { lsnText } from '../../kit/format.ts';
import type { Fact, Facts, FactTable } from './fact.ts';

/** What stands beside the cluster: control plane, object store, a restored volume. */
export function serviceFacts(view: ClusterView, id: string): Facts | null {
  const status = serviceStatus(view, id);
  const facts =
    id === 'control' ? controlFacts(view) : id === 'S3' ? storeFacts(view) : restoredFacts(view);
  return status && facts && { ...facts, status };
}

function controlFacts(view: ClusterView): Facts {
  const { control, volume, endpoint } = view;
  return {
    kind: null,
    name: 'Control plane',
    where: '',
    description: isControlPlaneUp(view)
      ? 'The control plane tracks epochs and group membership, monitors instances, and replaces failed segments.'
      : 'Reads and writes do not need the control plane, but failover, repair, and volume growth have to wait for it.',
    chart: control.chart,
    facts: [
      { label: 'Volume epoch', term: 'epoch', value: formatNumber(volume.epoch) },
      {
        label: 'Geometry epoch',
        term: 'geometry epoch',
        value: formatNumber(volume.geometryEpoch),
      },
      { label: 'Quorum model', value: volume.model },
      { label: 'Cluster endpoint points to', term: 'endpoint', value: endpoint.writer },
      { label: 'Suspected failures', value: control.suspects.join(', ') || 'none' },
      ...changes(view),
    ],
    tables: [repairTable(view)],
  };
}

/** What is under way just now, one line each. */
function changes({ control }: ClusterView): readonly Fact[] {
  const { failover, growing, patching, withoutZone } = control;
  return [
    ...(failover
      ? [
          { label: 'Failover', term: 'failover' as const, value: failover.phase },
          {
            label: 'Old and new writer',
            value: `${failover.from} → ${failover.target ?? 'not chosen yet'}`,
          },
        ]
      : []),
    ...(growing
      ? [{ label: 'Adding', value: `PG ${growing.group}, geometry epoch ${growing.epoch}` }]
      : []),
    ...(patching.length > 0 ? [{ label: 'Patching', value: patching.join(', ') }] : []),
    ...(withoutZone ? [{ label: 'Removed from quorums', value: `AZ ${withoutZone}` }] : []),
  ];
}

const repairTable = ({ groups }: ClusterView): FactTable => ({
  caption: 'Segments being replaced',
  columns: ['PG', 'Old', 'New', 'Node', 'Copied'],
  rows: groups.flatMap(({ id, places }) =>
    places.flatMap(({ member, replacement }) =>
      replacement
        ? [[`${id}`, member, replacement.member, replacement.host, `${replacement.percent}%`]]
        : [],
    ),
  ),
});

function storeFacts({ store, volume }: ClusterView): Facts | null {
  if (!store) return null;
  return {
    kind: 'Object store',
    name: 'S3',
    where: '',
    description:
      'Storage nodes continuously back up redo records and pages here. Instances are not involved.',
    chart: null,
    facts: [
      { label: 'Backed up to LSN', term: 'backup', value: lsnText(store.backedUpTo) },
      { label: 'Volume durable LSN (VDL)', term: 'VDL', value: lsnText(volume.vdl) },
      { label: 'Records not backed up', value: formatNumber(store.behind) },
      {
        label: 'Latest restorable time',
        term: 'PITR',
        value: formatClockTime(store.restorableToUs),
      },
    ],
    tables: [],
  };
}

function restoredFacts({ restored }: ClusterView): Facts | null {
  if (!restored) return null;
  const { state: chart, asOfUs, vdl, percent } = restored;
  return {
    kind: 'Restored volume',
    name: 'restored',
    where: '',
    description:
      'This is a new volume, restored from the backup. You can query it once the restore finishes. The original volume is unaffected.',
    chart,
    facts: [
      { label: 'Restore point', term: 'PITR', value: formatClockTime(asOfUs) },
      {
        label: 'Durable LSN (VDL)',
        term: 'VDL',
        value: vdl === null ? 'not known yet' : lsnText(vdl),
      },
      { label: 'Progress', value: `${percent}%` },
    ],
    tables: [],
  };
}
