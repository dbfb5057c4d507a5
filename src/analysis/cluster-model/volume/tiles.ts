/** Derives the picture of a run with many storage nodes: all of them as tiles, or one group's as rows. */
import type { FlightView, HostView } from '../../../sim/aurora/view/view.ts';
import { nodeStatus } from '../../../status/components/nodes.ts';
import { formatCount } from '../../../text/format.ts';
import { splitPart } from '../../../text/subject.ts';
import { isRowStatement } from '../../history/row/locate-row.ts';
import { type Context, createContext } from '../context.ts';
import { deriveMachine, statusNote } from '../machine.ts';
import type { ClientModel, ClusterModel, InstanceModel, NodeModel, QuorumCount } from '../model.ts';
import { wireState } from '../nodes.ts';
import type { ClusterOptions, ClusterSource } from '../options.ts';
import { deriveOutside, deriveWithNodes } from '../outside.ts';
import { openedGroupId } from '../tiles/has-tiles.ts';
import type { VolumeModel } from '../tiles/volume-model.ts';
import { deriveVolume } from './copies.ts';
import { openedGroup, writtenGroup } from './shown-group.ts';

/** Hundreds of segments send these all the time, and a repair has an arrow of its own. */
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
  const status = nodeStatus(host);
  const member = group.segments.find((segment) => segment.host === host.id);
  // Under load, every protection group is being written.
  const isWired = lsnsPerColumn > 1 ? host.segments.length > 0 : member !== undefined;
  const isReplaced = host.segments.length > 0 && copies.get(host.id)?.length === 0;
  const followed = { group: group.id, isFollowed: true, problem: null, pages: [] };
  return {
    ...deriveMachine(context, host, status.icon ? statusNote(status) : null),
    ...(isReplaced && { condition: 'replaced' }),
    marks: null,
    scl: null,
    wire: isWired ? wireState(context, host, count) : null,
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

function deriveTiles(source: ClusterSource, chosen: ClusterOptions): ClusterModel {
  const options = withoutTileLabel(chosen, source);
  const context = createContext({ ...source, group: writtenGroup(source, options) }, options);
  const volume = deriveVolume(context);
  const model = deriveWithNodes(context, [], (hosts, { count }) =>
    hosts.map((host) => deriveTile(context, host, count, volume)),
  );
  const isRoutine = ({ kind, fromHost, toHost }: FlightView): boolean =>
    ROUTINE_KINDS.includes(kind) && [fromHost, toHost].some((id) => volume.copies.has(id));
  // A new writer reads pages of every group for itself, which no caption is about.
  const isStrayRead = ({ kind, page }: FlightView): boolean =>
    (kind === 'page' || kind === 'page-request') && page !== source.page?.page;
  return {
    ...model,
    zones: model.zones.map((zone) => ({ ...zone, instances: zone.instances.map(withActiveReads) })),
    log: { ...model.log, markers: [], spans: null, hasAxis: false },
    flights: model.flights.filter((flight) => !isRoutine(flight) && !isStrayRead(flight)),
    client: model.client && withDatabase(model.client, context),
    copies: [],
    volume,
  };
}

/** Derives all but the inside of an opened machine. */
export function deriveManyNodes(source: ClusterSource, options: ClusterOptions): ClusterModel {
  const group = openedGroup(source, options);
  if (!group) return deriveTiles(source, options);
  const outside = deriveOutside({ ...source, group }, options);
  // The nodes also serve other groups, whose messages the rows could not explain.
  const isMember = (id: string): boolean => group.segments.some((each) => each.id === id);
  const isOwn = ({ from, to, fromHost, toHost }: FlightView): boolean =>
    (from === fromHost && to === toHost) || isMember(from) || isMember(to);
  const model = { ...outside, flights: outside.flights.filter(isOwn) };
  if (openedGroupId(options.opened) === null) return model;
  const nodes = formatCount(source.view.hosts.length, 'node');
  const services = model.services.filter(({ id }) => id === 'S3');
  return { ...model, services, wayBack: [`Back to all ${nodes}`, `All ${nodes}`, 'Back'] };
}
