import { clickActionFor } from '../../scenario/acts/click-action.ts';
import type { HostView, SegmentView, ZoneView } from '../../sim/aurora/view/view.ts';
import { areNodesConnected } from '../../status/components/nodes.ts';
import { hasRunningInstance, hostsInZone, zoneStatus } from '../../status/components/zones.ts';
import { deriveClient } from './client.ts';
import { type Context, createContext } from './context.ts';
import { deriveCount } from './count.ts';
import { visibleFlights } from './flights.ts';
import { shownHosts } from './healing/spares.ts';
import { deriveInstance } from './instances.ts';
import { type Column, deriveColumns, deriveLog, durableLsn, storedLsn } from './log.ts';
import type { ClusterModel, NodeModel, ZoneModel } from './model.ts';
import { deriveNode, type RowInputs } from './nodes.ts';
import type { ClusterOptions, ClusterSource } from './options.ts';
import { deriveReplicaOffer } from './replicas/offer.ts';
import { createLoadDeriver } from './replicas/read-load.ts';
import { showsValues } from './row.ts';
import { deriveServices } from './services.ts';
import { withSubject } from './subject.ts';
import { hasTiles } from './tiles/has-tiles.ts';
import { deriveMemoryValue } from './values/pages.ts';
import { deriveRow, deriveValueRecord } from './values/record.ts';

const SEGMENT_DETAILS = ['all segments', 'segments'] as const;

function zoneFailure({ view }: Context, zone: ZoneView): ZoneModel['failure'] {
  const status = zoneStatus(view, zone);
  if (status.name === 'down' && hasRunningInstance(view, zone.az)) return null;
  return status.name === 'healthy' || status.name === 'partly down' ? null : status;
}

/** Derives the storage nodes that the picture shows of one zone's `hosts`. */
type NodeDeriver = (hosts: readonly HostView[], inputs: RowInputs) => readonly NodeModel[];

/** With many nodes, the rows are those of one opened group. */
const drawnGroups = ({ view, group, placement }: Context) =>
  hasTiles(placement) ? [group] : view.groups;

function createRowDeriver(context: Context): NodeDeriver {
  const { view, group, options, placement } = context;
  const hasMany = hasTiles(placement);
  const segmentsByHost = new Map<string, SegmentView[]>(view.hosts.map(({ id }) => [id, []]));
  for (const { id, segments } of view.groups)
    for (const segment of segments)
      if (!hasMany || id === group.id || segment.host === options.opened?.id)
        segmentsByHost.get(segment.host)?.push(segment);
  const isInGroup = ({ id }: HostView): boolean =>
    id === options.opened?.id || group.segments.some(({ host }) => host === id);
  return (hosts, inputs) =>
    (hasMany ? hosts.filter(isInGroup) : shownHosts(context, hosts)).map((host) =>
      deriveNode(context, host, segmentsByHost.get(host.id) ?? [], inputs),
    );
}

function deriveZone(
  context: Context,
  zone: ZoneView,
  deriveNodes: NodeDeriver,
  inputs: RowInputs,
  deriveLoad: ReturnType<typeof createLoadDeriver>,
): ZoneModel {
  const { view, hides } = context;
  const { az } = zone;
  const instances = hides('instances') ? [] : view.instances.filter((each) => each.az === az);
  return {
    az,
    failure: zoneFailure(context, zone),
    action: hides('controls') ? null : clickActionFor(view, az),
    instances: instances.map((instance) => ({
      ...deriveInstance(context, instance),
      memory: deriveMemoryValue(context, instance, inputs.valueRecord),
      load: deriveLoad?.(instance),
    })),
    nodes: deriveNodes(hostsInZone(view, az), inputs),
  };
}

const activeCopies = (context: Context): ClusterModel['copies'] =>
  drawnGroups(context).flatMap(({ places, segments }) =>
    places.flatMap(({ replacement }) => {
      const source = replacement && segments.find(({ id }) => id === replacement.source);
      return source && !replacement.hydrated ? { from: source.host, to: replacement.host } : [];
    }),
  );

/** Derives the zones, the instances and the messages around storage nodes of either layout. */
export function deriveWithNodes(
  context: Context,
  columns: readonly Column[],
  deriveNodes: NodeDeriver,
): ClusterModel {
  const { view, options, writer, shows, hides } = context;
  const vdl = durableLsn(context);
  const stored = storedLsn(context, vdl);
  const valueRecord = deriveValueRecord(context, stored);
  const inputs = { columns, count: deriveCount(context), vdl, valueRecord };
  const { pinned = null } = options;
  const log = { ...deriveLog(context, columns), valueRecord, durableLsn: stored };
  const deriveLoad = createLoadDeriver(context);
  const zones = view.zones.map((zone) =>
    deriveZone(context, zone, deriveNodes, inputs, deriveLoad),
  );
  const model: ClusterModel = {
    zones,
    log,
    ...(showsValues(context, options) && { row: deriveRow(context, valueRecord) }),
    writerId: writer?.id ?? null,
    pinnedId: pinned,
    count: inputs.count,
    client: deriveClient(context),
    services: deriveServices(context),
    replicaOffer: deriveReplicaOffer(context, zones),
    elapsed: hides('elapsed time') ? null : (options.stopwatch ?? null),
    flights: visibleFlights(context),
    hasHeadStart: shows('head start'),
    copies: [...activeCopies(context), ...(options.copies ?? [])].filter(({ from, to }) =>
      areNodesConnected(view, from, to),
    ),
    disk: SEGMENT_DETAILS.find(shows) ?? (hides('pages') ? 'nothing' : 'pages'),
    opened: null,
  };
  return withSubject(model, options);
}

/** Derives a picture of rows. The first screen loads the code for opened machines and tiles later. */
export function deriveOutside(source: ClusterSource, options: ClusterOptions = {}): ClusterModel {
  const context = createContext(source, options);
  return deriveWithNodes(context, deriveColumns(context), createRowDeriver(context));
}
