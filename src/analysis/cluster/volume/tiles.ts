/** Derives the picture of a run with many storage nodes, which are drawn as tiles. */

import type { FlightView, HostView } from '../../../sim/aurora/view/view.ts';
import { nodeStatusInCluster } from '../../../status/components/empty-nodes.ts';
import { splitPart } from '../../../text/subject.ts';
import { isRowStatement } from '../../requests/row/locate-row.ts';
import type { Context } from '../context.ts';
import { deriveMachine, statusNote } from '../machine.ts';
import type { ClientModel, ClusterModel, InstanceModel, NodeModel, QuorumCount } from '../model.ts';
import { wireState } from '../nodes.ts';
import type { ClusterOptions, ClusterSource } from '../options.ts';
import { deriveWithNodes } from '../outside.ts';
import type { VolumeModel } from '../tiles/volume-model.ts';
import { deriveVolume } from './copies.ts';
import { createTileContext, isBusy, marksRequest } from './drawn-request.ts';
import { deriveMap } from './map.ts';
import { isAboutGrowth } from './new-group.ts';
import { isOfGroup } from './opened-group.ts';

/** Hundreds of segments send these all the time, and a repair is drawn as its traveling copy. */
const ROUTINE_KINDS: readonly FlightView['kind'][] = [
  'backup',
  'hydration',
  'order',
  'heartbeat',
  'gossip',
];

function deriveTile(
  context: Context,
  host: HostView,
  count: QuorumCount | null,
  { copies }: VolumeModel,
): NodeModel {
  const { group, lsnsPerColumn } = context;
  const status = nodeStatusInCluster(context.view, host);
  const member = group.segments.findLast((segment) => segment.host === host.id);
  // Under load, every protection group is being written.
  const isWired = lsnsPerColumn > 1 ? host.segments.length > 0 : member !== undefined;
  const isReplaced = host.segments.length > 0 && copies.get(host.id)?.length === 0;
  const followed = { group: group.id, isFollowed: true, problem: null, pages: [] };
  // The squares already show which copies fail.
  const hasNote = status.icon && status.name !== 'partly failing';
  return {
    ...deriveMachine(context, host, hasNote ? statusNote(status) : null),
    ...(isReplaced && { condition: 'replaced' }),
    marks: null,
    scl: null,
    wire: isWired ? wireState(context, host, count, member) : null,
    segments: member ? [{ ...followed, id: member.id, isTail: member.kind === 'tail' }] : [],
    copied: null,
    rebuild: null,
  };
}

/** The wire of a finished read would suggest that its node takes part in the drawn write. */
const withActiveReads = (instance: InstanceModel): InstanceModel =>
  instance.reads?.isActive === false ? { ...instance, reads: null } : instance;

/** A label would cover tiles or their key, so only a step has one, and only beside the tiles. */
function withoutTileLabel(options: ClusterOptions, { view }: ClusterSource): ClusterOptions {
  const { subject } = options;
  if (!subject?.parts[0]) return options;
  const [kind, id] = splitPart(subject.parts[0]);
  const isBesideTiles =
    ['client', 'count', 'service'].includes(kind) || view.instances.some((each) => each.id === id);
  return isBesideTiles && options.follows
    ? options
    : { ...options, subject: { ...subject, label: '' } };
}

/** A growth plays too fast to follow a write, whose wires would also cross the new group's lines. */
const forGrowth = (options: ClusterOptions): ClusterOptions =>
  isAboutGrowth(options)
    ? {
        ...options,
        lsnsPerColumn: 1,
        hide: [...(options.hide ?? []), 'wires', 'messages', 'followed group'],
      }
    : options;

/** Says which database the client's statement is for, since the volume's groups mix them. */
function withDatabase(client: ClientModel, { request, write }: Context): ClientModel {
  const statement = (request.read ?? write)?.statement;
  const database = statement && isRowStatement(statement) && statement.table.database;
  const { lines, written } = client.request;
  if (!database || lines.length === 0) return client;
  const short = written ? { short: `${written} in ${database}` } : {};
  return {
    ...client,
    request: { ...client.request, lines: [...lines, `in ${database}`], ...short },
  };
}

export function deriveTiles(source: ClusterSource, chosen: ClusterOptions): ClusterModel {
  // Tiles have no durable line, whose last move may take thousands of events to find.
  const hide = [...(chosen.hide ?? []), 'durable line'] as const;
  const options = withoutTileLabel(forGrowth({ ...chosen, hide }), source);
  const context = createTileContext(source, options);
  const volume = deriveVolume(context);
  const model = deriveWithNodes(context, [], (hosts, { count }) =>
    hosts.map((host) => deriveTile(context, host, count, volume)),
  );
  const isRoutine = ({ kind, fromHost, toHost }: FlightView): boolean =>
    ROUTINE_KINDS.includes(kind) && [fromHost, toHost].some((id) => volume.copies.has(id));
  // A new writer asks every group for its state and for pages, but the count is of one group.
  const isStray = (flight: FlightView): boolean =>
    flight.kind === 'page' || flight.kind === 'page-request'
      ? flight.page !== source.page?.page
      : flight.kind.startsWith('recovery') && !isOfGroup(context, flight);
  // Under load, other writes' acks would seem to be missing from the count.
  const isCrowded = isBusy(source) && !options.follows && context.lsnsPerColumn === 1;
  const isOfOtherWrite = (flight: FlightView): boolean =>
    isCrowded && (flight.kind === 'redo' || flight.kind === 'ack') && !isOfGroup(context, flight);
  const map = deriveMap(context, model);
  return {
    ...model,
    zones: model.zones.map((zone) => ({ ...zone, instances: zone.instances.map(withActiveReads) })),
    log: { ...model.log, markers: [], spans: null, hasAxis: false },
    flights: model.flights.filter(
      (flight) => !isRoutine(flight) && !isStray(flight) && !isOfOtherWrite(flight),
    ),
    client: model.client && withDatabase(model.client, context),
    copies: [],
    volume,
    map,
    ...(!marksRequest(options) && {
      map: { ...map, cells: [], route: null },
      // A message with its value is large enough to hide a traveling copy.
      row: model.row && { ...model.row, carried: {} },
    }),
  };
}
