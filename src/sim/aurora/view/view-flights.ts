import type { AuroraEnvelope } from '../aurora-happening.ts';
import { LOST_REACH_PERMILLE } from '../cluster/network.ts';
import type { Ack } from '../messages/messages.ts';
import { placesHeld } from '../volume/membership.ts';
import type { SegmentId } from '../volume/topology.ts';
import type { WriterGroup } from '../writer/writer.ts';
import { type Content, contentOf, flightKind } from './flight-content.ts';
import type { FlightKind, FlightView } from './view.ts';
import { type World, writerIn } from './view-actors.ts';

/** Messages between hosts that are on their way, in order of sending. */
export function flightViews(world: World): readonly FlightView[] {
  const { placeOf } = world.network.cluster;
  const out: FlightView[] = [];
  for (const envelope of world.pending) {
    const kind = envelope.timer === null ? flightKind(envelope.type) : undefined;
    if (kind === undefined) continue;
    const fromHost = placeOf(envelope.from).host;
    const toHost = placeOf(envelope.to).host;
    if (fromHost !== toHost) out.push(flightView(world, envelope, kind, fromHost, toHost));
  }
  return out.sort((a, b) => a.id - b.id);
}

const reachOf = (envelope: AuroraEnvelope): number =>
  envelope.lost === null ? 1 : LOST_REACH_PERMILLE / 1000;

function flightView(
  world: World,
  envelope: AuroraEnvelope,
  kind: FlightKind,
  fromHost: string,
  toHost: string,
): FlightView {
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
    reach: reachOf(envelope),
    ...contentIn(world, envelope),
  };
}

/**
 * An acknowledgement says which one it would be if it arrived now; a repeated one counts no place twice, and
 * one of a copy that is still being filled does not count.
 */
function tallyOf(group: WriterGroup, { segment, scl }: Ack): string {
  const { members, points, membership } = group;
  const isComplete = (id: SegmentId): boolean => (points.scl[members.indexOf(id)] ?? 0) >= scl;
  const before = placesHeld(membership, (id) => id !== segment && isComplete(id));
  const after = placesHeld(membership, (id) => id === segment || isComplete(id));
  const places = membership.places.length - membership.away.length;
  return after > before ? `${after} of ${places}` : '';
}

/** Of an acknowledgement, which one it would be and whose records it is for depends on the writer. */
function contentIn(world: World, { message, from }: AuroraEnvelope): Content {
  const content = contentOf(message, from);
  if (message.type !== 'ACK') return content;
  const group = writerIn(world).context.groups.at(message.group);
  return {
    ...content,
    label: group === undefined ? '' : tallyOf(group, message),
    txns: txnsOf(world, message.got),
  };
}

function txnsOf(world: World, lsns: readonly number[]): readonly number[] {
  const { pending } = writerIn(world).context.volume;
  const txns = new Set<number>();
  for (const lsn of lsns) {
    const record = pending.at(pending.firstIndex((each) => each.lsn >= lsn));
    if (record?.lsn === lsn && record.txn !== 0) txns.add(record.txn);
  }
  return [...txns];
}
