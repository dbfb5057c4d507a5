import type { Client } from '../../sim/aurora/client/client-connection.ts';
import { clientIds, getClient } from '../../sim/aurora/view/view-actors.ts';
import type { SessionId } from '../../sim/database/ids.ts';
import { FIRST_CONSOLE_SESSION } from '../../sim/database/statements/connections.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { isSteppable } from './steppable.ts';

const clientsOf = (player: RunPlayer): readonly Client[] =>
  player.inspect((world) => clientIds(world).map((id) => getClient(world, id).context));

const pendingStatements = ({ current, queue }: Client): readonly Statement[] =>
  (current ? [current, ...queue] : queue).map(({ statement }) => statement);

/** Returns a console session in which a statement would neither queue, join a transaction nor be refused. */
export function idleSession(player: RunPlayer): SessionId {
  const busy = clientsOf(player).filter(
    ({ current, inTransaction, unresponsive }) =>
      current || inTransaction || unresponsive.length > 0,
  );
  let session = FIRST_CONSOLE_SESSION;
  while (busy.some((client) => client.session === session)) session++;
  return session;
}

/** Returns the statement with steps that a session sends next after `sent`, as in a script. */
export const statementAfter = (
  player: RunPlayer,
  sent: { readonly session: SessionId; readonly statement: Statement },
): Statement | undefined =>
  clientsOf(player)
    .filter(({ session }) => session === sent.session)
    .flatMap(pendingStatements)
    .find((statement) => statement !== sent.statement && isSteppable(statement));

/** Returns the keys of the UPDATEs that clients have queued, or sent without a reply so far. */
export const pendingKeys = (player: RunPlayer): readonly unknown[] =>
  clientsOf(player)
    .flatMap(pendingStatements)
    .flatMap((statement) => (statement.kind === 'update' ? statement.where : []))
    .flatMap((condition) => ('value' in condition ? [condition.value] : []));
