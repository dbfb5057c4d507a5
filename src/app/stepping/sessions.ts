import type { Client } from '../../sim/aurora/client/client-connection.ts';
import { clientIds, getClient } from '../../sim/aurora/view/view-actors.ts';
import type { SessionId } from '../../sim/database/ids.ts';
import { FIRST_CONSOLE_SESSION } from '../../sim/database/statements/connections.ts';
import type { RunPlayer } from '../run/run-player.ts';

const clientsOf = (player: RunPlayer): readonly Client[] =>
  player.inspect((world) => clientIds(world).map((id) => getClient(world, id).context));

/** Returns a console session in which a statement would neither queue nor join a transaction. */
export function idleSession(player: RunPlayer): SessionId {
  const busy = clientsOf(player).filter(({ current, inTransaction }) => current || inTransaction);
  let session = FIRST_CONSOLE_SESSION;
  while (busy.some((client) => client.session === session)) session++;
  return session;
}

/** Returns the keys of the UPDATEs that clients have queued, or sent without a reply so far. */
export const pendingKeys = (player: RunPlayer): readonly unknown[] =>
  clientsOf(player)
    .flatMap(({ current, queue }) => (current ? [current, ...queue] : queue))
    .flatMap(({ statement }) => (statement.kind === 'update' ? statement.where : []))
    .flatMap((condition) => ('value' in condition ? [condition.value] : []));
