import type { SessionId } from '../../database/ids.ts';
import { appended } from '../../engine/containers/arrays.ts';
import type { Delivery, Rule, RuleResult } from '../../engine/effect.ts';
import type { QueryMessage } from '../messages/messages.ts';
import { replyWithRefusal } from '../messages/reply.ts';
import {
  findForwardingSession,
  replicaSessionOf,
  rollBackAtWriter,
} from '../replica/forwarding-session.ts';
import { cloneReplica, type Replica } from '../replica/replica.ts';
import { engineHasRule } from '../settings/engine-version.ts';
import { hasMutation } from '../settings/mutations.ts';
import type { Instance } from './instance.ts';
import { refuseQuery } from './instance-lifecycle.ts';

const FAILOVER_ERROR =
  'The connection was lost in a failover, and any open transaction was rolled back. Start it again.';
const NO_CONNECTION_ERROR =
  'The connection was lost when the instance restarted, and any open transaction was rolled back. Start it again.';

const tracksConnections = ({ settings }: Replica): boolean =>
  engineHasRule(settings.engine, 'transactions belong to connections');

/**
 * Runs a statement only if its connection exists on this replica. Otherwise a demoted writer would
 * accept the COMMIT of a transaction that it lost when it restarted.
 */
export const withConnectionCheck =
  (run: Rule<Instance, Delivery<QueryMessage>>) =>
  (replica: Replica, query: Delivery<QueryMessage>): RuleResult<Instance> => {
    const acceptsAny = hasMutation(replica.settings.mutations, 'replica-invents-session');
    if (acceptsAny || !tracksConnections(replica)) return run(replica, query);
    const { session: id, begins, needsWriter } = query.message;
    // Refuse statements meant for the writer. This models a failover-aware driver, which checks the
    // role of the instance behind the cluster endpoint.
    if (needsWriter) {
      const [closed, effects] = withoutTransaction(replica, id);
      return [closed, [...effects, replyWithRefusal(id, FAILOVER_ERROR, 'not-serving')]];
    }
    const hasSession = replica.sessions.some((each) => each.id === id);
    if (!begins)
      return hasSession
        ? run(replica, query)
        : [replica, [replyWithRefusal(id, NO_CONNECTION_ERROR, 'no-connection')]];
    const [opened, closing] = hasSession
      ? withoutTransaction(replica, id)
      : [withNewSession(replica, id), []];
    const [next, effects] = run(opened, query);
    return [next, [...closing, ...effects]];
  };

/**
 * Refuses a query while the replica is reattaching. This drops the connection, so it also ends the
 * session's transaction.
 */
export function refuseQueryAndDisconnect(
  replica: Replica,
  query: Delivery<QueryMessage>,
): RuleResult<Instance> {
  if (!tracksConnections(replica)) return refuseQuery(replica, query);
  const [closed, closing] = withoutTransaction(replica, query.message.session);
  return [closed, [...closing, ...refuseQuery(closed, query)[1]]];
}

/**
 * Ends a closed connection's transaction on the replica, and on the writer if it forwarded writes.
 */
function withoutTransaction(replica: Replica, id: SessionId): RuleResult<Replica> {
  const session = replica.sessions.find((each) => each.id === id);
  if (session === undefined || (session.txn === null && !session.txnLost)) return [replica, []];
  const next = cloneReplica(replica);
  next.sessions = replica.sessions.map((each) =>
    each === session ? { ...session, txn: null, txnLost: false } : each,
  );
  const forwarder = findForwardingSession(replica, id);
  return [next, forwarder ? rollBackAtWriter(next, forwarder) : []];
}

function withNewSession(replica: Replica, id: SessionId): Replica {
  const next = cloneReplica(replica);
  next.sessions = appended(replica.sessions, replicaSessionOf(replica, id));
  return next;
}
