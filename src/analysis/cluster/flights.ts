import type { FlightView } from '../../sim/aurora/view/view.ts';
import { clientOfSession } from '../../sim/database/statements/connections.ts';
import { isNodeReachable } from '../../status/components/nodes.ts';
import type { Context } from './context.ts';
import { isCatchingUp } from './healing/catch-up.ts';

type Kinds = readonly FlightView['kind'][];

const BACKGROUND_KINDS: Kinds = ['heartbeat', 'feedback', 'gossip'];
const READ_KINDS: Kinds = ['query', 'reply', 'page-request', 'page', 'refusal'];
const WRITE_KINDS: Kinds = ['redo', 'ack', 'stream'];

/** A stream message without records brings the VDL, which lets a replica apply the write. */
const isOfWrite = (write: Context['write'], { kind, last }: FlightView): boolean =>
  kind === 'stream' && last === null
    ? (write?.isDurable ?? false)
    : (last ?? 0) >= (write?.records[0] ?? Infinity);

function isRelevant(
  { write, page, request, options, shows, isFollowingWrite }: Context,
  flight: FlightView,
): boolean {
  const { kind, from, to, fromHost, toHost } = flight;
  if (options.follows === 'read')
    return READ_KINDS.includes(kind) && [from, to].includes((request.read ?? page)?.instance ?? '');
  if (isFollowingWrite && WRITE_KINDS.includes(kind)) return isOfWrite(write, flight);
  if (!BACKGROUND_KINDS.includes(kind) || shows('background messages')) return true;
  return kind === 'gossip' && [fromHost, toHost].includes(options.opened?.id ?? '');
}

/** A read of a written row keeps the redo that is still on its way to the replica. */
const explainsLag = ({ request, shows }: Context, { kind }: FlightView): boolean =>
  kind === 'stream' && request.read !== null && request.change !== null && shows('replica wires');

/** One dot stands for all clients, so another client's messages would seem to be the followed one's. */
function isOfOtherRequest(
  { view, write, request, options, isFollowingWrite }: Context,
  { kind, from, to }: FlightView,
): boolean {
  const followed = isFollowingWrite ? write : options.follows === 'read' && request.read;
  if (!followed) return false;
  if (kind === 'page' || kind === 'page-request')
    return view.instances.some(
      ({ id, role }) =>
        role === 'replica' && id !== followed.instance && (id === from || id === to),
    );
  if (kind !== 'query' && kind !== 'reply') return false;
  const client = kind === 'query' ? from : to;
  return (
    client !== clientOfSession(followed.session) && view.clients.some(({ id }) => id === client)
  );
}

export function visibleFlights(context: Context): readonly FlightView[] {
  const { view, hides } = context;
  if (hides('messages')) return [];
  // A check mark that leaves an unreachable instance would claim that it still commits. A
  // followed write's answer is shown, because it still arrives.
  const isMisleading = ({ kind, from }: FlightView): boolean =>
    kind === 'reply' &&
    !context.isFollowingWrite &&
    view.instances.some((each) => each.id === from && !isNodeReachable(each));
  const asksForGap = ({ kind, from }: FlightView): boolean =>
    kind === 'gossip' && isCatchingUp(context, from);
  return view.flights.filter(
    (flight) =>
      !(flight.kind === 'ack' && hides('acks')) &&
      !(flight.kind === 'stream' && hides('replica stream')) &&
      !isMisleading(flight) &&
      !isOfOtherRequest(context, flight) &&
      (isRelevant(context, flight) || asksForGap(flight) || explainsLag(context, flight)),
  );
}
