import type { AuroraEnvelope } from '../aurora-event.ts';
import { LOST_MESSAGE_TRAVEL_PERMILLE } from '../cluster/network.ts';
import type { WriteAckMessage } from '../messages/messages.ts';
import { countSlotsWhere } from '../volume/membership.ts';
import { LOAD_GENERATOR_ID, type SegmentId } from '../volume/topology.ts';
import type { WriterGroup } from '../writer/writer.ts';
import { flightKindOf, type MessageContent, messageContent } from './message-content.ts';
import type { FlightKind, FlightView } from './view.ts';
import { getCurrentWriter, type World } from './view-actors.ts';

/** Returns the messages in flight between different hosts, in the order in which they were sent. */
export function flightViews(world: World): readonly FlightView[] {
  const { cluster } = world.network;
  const out: FlightView[] = [];
  for (const envelope of world.pending) {
    const kind = envelope.timer === null ? flightKindOf(envelope.type) : undefined;
    // The workload shares its place in the picture with the application, which is not told about a
    // new writer.
    const isForWorkload =
      cluster.config.application &&
      envelope.type === 'ENDPOINT' &&
      envelope.to === LOAD_GENERATOR_ID;
    if (kind === undefined || isForWorkload) continue;
    const fromHost = cluster.placeOf(envelope.from).host;
    const toHost = cluster.placeOf(envelope.to).host;
    if (fromHost !== toHost) out.push(flightView(world, envelope, kind, fromHost, toHost));
  }
  return out.sort((a, b) => a.id - b.id);
}

const pathFraction = (envelope: AuroraEnvelope): number =>
  envelope.lost === null ? 1 : LOST_MESSAGE_TRAVEL_PERMILLE / 1000;

function flightView(
  world: World,
  envelope: AuroraEnvelope,
  kind: FlightKind,
  fromHost: string,
  toHost: string,
): FlightView {
  const { message } = envelope;
  return {
    id: envelope.order,
    kind,
    from: envelope.from,
    to: envelope.to,
    fromHost,
    toHost,
    sentUs: envelope.sentUs,
    dueUs: envelope.atUs,
    lost: envelope.lost,
    ...(message.type === 'REPLY' && message.problem !== null && { isError: true }),
    reach: pathFraction(envelope),
    ...contentWithAckCount(world, envelope),
  };
}

/**
 * Returns the ack count that would be reached if this ack arrived now, such as `4 of 6`. Returns an
 * empty string if the ack would not raise the count, as when its slot is already counted or its
 * segment is still hydrating.
 */
function ackCountLabel(group: WriterGroup, { segment, scl }: WriteAckMessage): string {
  const { members, points, membership } = group;
  const isComplete = (id: SegmentId): boolean => (points.scl[members.indexOf(id)] ?? 0) >= scl;
  const before = countSlotsWhere(membership, (id) => id !== segment && isComplete(id));
  const after = countSlotsWhere(membership, (id) => id === segment || isComplete(id));
  const slotCount = membership.places.length - membership.away.length;
  return after > before ? `${after} of ${slotCount}` : '';
}

/**
 * Returns a message's content. For an ack, adds the ack count and the acknowledged transactions,
 * both of which come from the writer's state.
 */
function contentWithAckCount(world: World, { message, from }: AuroraEnvelope): MessageContent {
  const content = messageContent(message, from);
  if (message.type !== 'ACK') return content;
  const group = getCurrentWriter(world).context.groups.at(message.group);
  return {
    ...content,
    label: group === undefined ? '' : ackCountLabel(group, message),
    txns: pendingTxnsOf(world, message.got),
  };
}

function pendingTxnsOf(world: World, lsns: readonly number[]): readonly number[] {
  const { pending } = getCurrentWriter(world).context.volume;
  const txns = new Set<number>();
  for (const lsn of lsns) {
    const record = pending.at(pending.firstIndex((each) => each.lsn >= lsn));
    if (record?.lsn === lsn && record.txn !== 0) txns.add(record.txn);
  }
  return [...txns];
}
