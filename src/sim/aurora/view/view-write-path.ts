import { type Quorum, satisfiesQuorum } from '../volume/quorum.ts';
import type { GroupView, SegmentView } from './view.ts';
import { getSegment, type World } from './view-actors.ts';

type Receiver = Pick<SegmentView, 'id' | 'host'>;

/**
 * Decides whether a write quorum of the running `segments` can acknowledge the writer's records. A
 * segment that the writer cannot send to still counts if it gets the records by gossip, which needs
 * a link to a peer in both directions.
 */
export function writePathView(
  world: World,
  writer: string,
  quorum: Quorum,
  segments: readonly Receiver[],
): Pick<GroupView, 'viaGossip'> & { readonly hasQuorum: boolean } {
  const canSend = (from: string, to: string): boolean =>
    !world.network.blocked.some((link) => link.from === from && link.to === to);
  const isQuorum = (receivers: readonly Receiver[]): boolean =>
    satisfiesQuorum(quorum, (id) =>
      receivers.some((each) => each.id === id && canSend(each.host, writer)),
    );
  const direct = segments.filter(({ host }) => canSend(writer, host));
  if (isQuorum(direct)) return { hasQuorum: true };
  const receivers = new Set(direct);
  for (const { host } of receivers)
    for (const peer of segments)
      if (canSend(host, peer.host) && canSend(peer.host, host)) receivers.add(peer);
  // A segment that has never heard from this writer sends its acks to the previous one.
  const relayed = [...receivers]
    .slice(direct.length)
    .filter(
      ({ id, host }) => canSend(host, writer) && getSegment(world, id).context.writer === writer,
    );
  return {
    hasQuorum: isQuorum([...direct, ...relayed]),
    ...(relayed.length > 0 && { viaGossip: relayed.map(({ host }) => host) }),
  };
}
