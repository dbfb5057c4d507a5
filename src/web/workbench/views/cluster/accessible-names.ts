import { findSegment, findSegments } from '../../../../app/selectors/segments.ts';
import type { EntityRef } from '../../../../app/store/app-store.ts';
import type {
  ClusterView,
  HostView,
  InstanceView,
  SegmentView,
} from '../../../../sim/aurora/view/view.ts';
import { INITIAL_WRITER_ID } from '../../../../sim/aurora/volume/topology.ts';
import { asClientsSeeIt } from '../../../../status/cluster/classify.ts';
import { nodeStatusWithSegments } from '../../../../status/components/node-with-segments.ts';
import { findHostView, findInstanceView, nodeStatus } from '../../../../status/components/nodes.ts';
import { segmentStatus } from '../../../../status/components/segments.ts';
import { serviceStatus } from '../../../../status/components/service-status.ts';
import { findZoneView, zoneStatus } from '../../../../status/components/zones.ts';
import { formatCount, formatList } from '../../../../text/format.ts';
import { nameInRole } from '../../../../text/instance-name.ts';

/** Returns `entityAccessibleName` for one view, with each name computed once. */
export function createEntityNamer(view: ClusterView): (entity: EntityRef) => string {
  const names: Record<string, string> = {};
  return (entity) => (names[entity.id] ??= entityAccessibleName(view, entity));
}

/** Returns an entity's name and status as text for screen readers. */
export function entityAccessibleName(view: ClusterView, { kind, id }: EntityRef): string {
  switch (kind) {
    case 'client':
      if (view.application) return view.application.problem ?? 'The application is running.';
      return `Clients: ${formatCount(view.clients.length, 'connection')}, ${formatCount(view.counters.commits, 'commit')} completed`;
    case 'zone': {
      const zone = findZoneView(view, id);
      return `Availability Zone ${id}, ${zone ? zoneStatus(view, zone).label : 'unknown'}`;
    }
    case 'service':
      return describeService(view, id);
    case 'instance':
      return describeInstance(view, findInstanceView(view, id));
    case 'segment':
      return describeSegment(view, findSegment(view, id));
    default: {
      const host = findHostView(view, id);
      return host ? describeStorageNode(view, host) : id;
    }
  }
}

function describeService(view: ClusterView, id: string): string {
  const status = serviceStatus(view, id)?.label ?? 'not created yet';
  if (id === 'S3')
    return `Object store, ${status}, backed up to LSN ${view.store?.backedUpTo ?? 0}`;
  return `${id === 'control' ? 'Control plane' : 'Restored volume'}, ${status}`;
}

const ROLE_LABELS: Readonly<Record<InstanceView['role'], string>> = {
  writer: 'Writer',
  zombie: 'Old writer',
  replica: 'Replica',
};

function describeInstance(view: ClusterView, actual: InstanceView | undefined): string {
  if (!actual) return '';
  const instance = asClientsSeeIt(view, actual);
  const { id, role, readPoint } = instance;
  const label = ROLE_LABELS[role];
  const name = role === 'writer' && id === INITIAL_WRITER_ID ? label : nameInRole(label, id);
  const lsnLabel = role === 'replica' ? 'read point' : 'VDL';
  return `${name}, ${nodeStatus(instance).label}, ${lsnLabel} ${readPoint}`;
}

function describeSegment(view: ClusterView, segment: SegmentView | undefined): string {
  if (!segment) return '';
  const { group, slot, host, scl, ahead } = segment;
  const gap = ahead.length > 0 ? ', records missing' : '';
  const status = segmentStatus(view, segment).label;
  return `Copy of group ${group} slot ${slot} on ${host}, ${status}, SCL ${scl}${gap}`;
}

function describeStorageNode(view: ClusterView, host: HostView): string {
  const segments = findSegments(view, host.segments);
  const segmentList = formatList(segments.map(({ group, slot }) => `group ${group} slot ${slot}`));
  return [
    `Storage node ${host.id}`,
    nodeStatusWithSegments(view, host).label,
    ...(segmentList ? [`holds ${segmentList}`] : []),
    ...segments.filter(({ ahead }) => ahead.length > 0).map(describeMissingRecords),
  ].join(', ');
}

const describeMissingRecords = ({ group, scl }: SegmentView): string =>
  `group ${group} missing records after LSN ${scl}`;
