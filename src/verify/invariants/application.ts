/** The invariants and liveness properties of the application and of DNS. */

import type { QueryReply } from '../../sim/aurora/messages/messages.ts';
import type { DnsAnswer, DnsRecords } from '../../sim/aurora/messages/messages-application.ts';
import type { NoteOf } from '../../sim/aurora/notes/notes.ts';
import { selectAllOrdersStatement } from '../../sim/aurora/script-builders.ts';
import type { ApplicationConfig } from '../../sim/aurora/settings/application-config.ts';
import { DEFAULT_DEPLOYMENT_TUNING } from '../../sim/aurora/settings/deployment.ts';
import { CLUSTER_ENDPOINT } from '../../sim/aurora/volume/topology.ts';
import type { SessionId } from '../../sim/database/ids.ts';
import { forEachEntry } from '../../sim/database/sorted-map.ts';
import { FIRST_POOL_SESSION } from '../../sim/database/statements/connections.ts';
import type { Select } from '../../sim/database/statements/select.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Envelope } from '../../sim/engine/sim-event.ts';
import type { TrackedRequest } from '../ledger/application-tracker.ts';
import type { Ledger } from '../ledger/ledger.ts';
import { expectedSelectResult } from '../oracle/select.ts';
import { type Breach, createBreach, type Invariant, type LivenessProperty } from './invariant.ts';

const READER_ENDPOINT = 'reader';

/** Returns the `item` of each durable order that meets the conditions, according to the redo log. */
function durableItems(where: Select['where'], { latestIncarnation }: Ledger): readonly unknown[] {
  const result = expectedSelectResult(
    latestIncarnation.timeline,
    { ...selectAllOrdersStatement(), columns: ['item'], where },
    { lsn: latestIncarnation.vdl, ownTxn: null, database: null },
  );
  return result?.kind === 'rows' ? result.rows.flat() : [];
}

const countOrdersOf = ({ item }: TrackedRequest, ledger: Ledger): number =>
  durableItems([{ column: 'item', is: '=', value: item }], ledger).length;

function checkLifecycle({ request, state }: NoteOf<'request'>, ledger: Ledger): Breach | null {
  const { requests, startedCount } = ledger.application;
  const isValid = state === 'started' ? request === startedCount : requests.has(request);
  return isValid ? null : createBreach(`Request ${request} is reported as ${state} out of turn.`);
}

/**
 * Looks up a write in the log if its reply has no commit. That happens if an earlier attempt has
 * already made the change, or if another session has deleted the row.
 */
function confirmUnacknowledgedWrite({ message }: Envelope<QueryReply>, ledger: Ledger): null {
  const { request, statement } = ledger.application.sessions.get(message.session ?? 0) ?? {};
  if (!request || message.commit || message.lost) return null;
  if (statement?.kind === 'insert') request.isFoundDurable = countOrdersOf(request, ledger) > 0;
  else if (statement?.kind === 'update' && message.result)
    request.isFoundDurable = durableItems(statement.where, ledger).every(
      (item) => item === request.item,
    );
  return null;
}

function checkCommitted({ request: id, state }: NoteOf<'request'>, ledger: Ledger): Breach | null {
  const request = ledger.application.requests.get(id);
  const claimsWrite =
    (state === 'succeeded' || state === 'stale') &&
    ledger.cluster.config.application?.request !== 'read';
  return claimsWrite && request && !request.commit && !request.isFoundDurable
    ? createBreach(`Request ${id} is reported as ${state}, but its write is not durable.`)
    : null;
}

function checkInsertedOnce({ request: id }: NoteOf<'request'>, ledger: Ledger): Breach | null {
  const request = ledger.application.requests.get(id);
  const config = ledger.cluster.config.application;
  const isIdempotent = config?.request === 'checkout' && config.usesIdempotencyKey;
  const count =
    isIdempotent && request && request.writeAttempts > 1 ? countOrdersOf(request, ledger) : 0;
  return count > 1 ? createBreach(`Checkout ${id} was inserted ${count} times.`) : null;
}

function checkReadBack({ from, message }: Envelope<QueryReply>, ledger: Ledger): Breach | null {
  const { session, result } = message;
  if (session === null || result === null) return null;
  const request = ledger.application.sessions.get(session)?.request;
  const snapshot = request && ledger.pendingSelects(from).get(session);
  if (!request?.commit || !snapshot || snapshot.lsn >= request.commit.lsn) return null;
  const isOnWriter = ledger.activeIncarnation(from) === ledger.latestIncarnation;
  return isOnWriter || session === request.commit.session
    ? createBreach(
        `Request ${request.id} committed at LSN ${request.commit.lsn}, but then read at LSN ${snapshot.lsn} on ${from}.`,
        { instances: [from], lsns: [snapshot.lsn, request.commit.lsn] },
      )
    : null;
}

function leadsTo({ writer, readers }: DnsRecords, { endpoint, instance }: DnsAnswer): boolean {
  if (endpoint === READER_ENDPOINT && readers.length > 0) return readers.includes(instance);
  return instance === (isManaged(endpoint) ? writer : endpoint);
}

const isManaged = (endpoint: string): boolean =>
  endpoint === CLUSTER_ENDPOINT || endpoint === READER_ENDPOINT;

function checkAnswerAge({ message, sentUs }: Envelope<DnsAnswer>, ledger: Ledger): Breach | null {
  const { dnsDelayUs, dnsTtlUs } = ledger.cluster.config.deployment ?? DEFAULT_DEPLOYMENT_TUNING;
  const { reports } = ledger.application;
  const oldest = reports.findLastIndex(({ fromUs }) => fromUs < sentUs - dnsDelayUs - dnsTtlUs);
  if (reports.slice(Math.max(0, oldest)).some(({ records }) => leadsTo(records, message)))
    return null;
  return createBreach(
    `DNS resolved the ${message.endpoint} endpoint to ${message.instance}, which has not been correct for longer than the delay and the TTL.`,
    { instances: [message.instance] },
  );
}

export const APPLICATION_INVARIANTS: readonly Invariant[] = [
  {
    id: 'I40',
    title: 'A request ends once',
    says: 'Each of the application’s requests starts once, and nothing happens to it after it has ended.',
    checks: { notes: { request: checkLifecycle } },
  },
  {
    id: 'I41',
    title: 'A successful request has committed',
    says: 'The application reports that a write succeeded only if it is durable, even if a retry found it already done.',
    checks: { sent: { REPLY: confirmUnacknowledgedWrite }, notes: { request: checkCommitted } },
  },
  {
    id: 'I42',
    title: 'An idempotency key prevents duplicates',
    says: 'With an idempotency key, a checkout inserts at most one order, however often it is retried.',
    checks: { notes: { request: checkInsertedOnce } },
  },
  {
    id: 'I43',
    title: 'A request can read its own write',
    says: 'A request’s read includes its write if it goes to the writer, or to the connection that forwarded the write.',
    checks: { sent: { REPLY: checkReadBack } },
  },
  {
    id: 'I44',
    title: 'DNS answers expire',
    says: 'DNS answers with an instance that the control plane has reported for the endpoint within the DNS delay plus the TTL.',
    checks: { sent: { DNS_ANSWER: checkAnswerAge } },
  },
];

/** True if the settings lead every pool to a suitable instance, whichever one is the writer. */
function followsFailover(config: ApplicationConfig): boolean {
  const { request, writeEndpoint, readEndpoint, forwardsWrites } = config;
  const leavesReaders =
    config.onReadOnlyError === 'discard' ||
    config.driver === 'topology-aware' ||
    config.maxLifetimeUs !== null;
  const canWrite = forwardsWrites
    ? isManaged(writeEndpoint)
    : writeEndpoint === CLUSTER_ENDPOINT && leavesReaders;
  const reads = request === 'read' || request === 'update-then-read';
  return (request === 'read' || canWrite) && (!reads || isManaged(readEndpoint));
}

function checkServing({ application, cluster }: Ledger): Breach | null {
  const config = cluster.config.application;
  if (config === undefined || !followsFailover(config)) return null;
  const { requests, servedCount, disturbedUs } = application;
  const [oldest] = requests.values();
  if (oldest && oldest.startUs <= disturbedUs)
    return createBreach(`Request ${oldest.id} has not ended.`);
  // The pool uses its connections in turn, so this many requests try each of them.
  return servedCount < 2 * config.poolSize
    ? createBreach('The application’s requests are still failing.')
    : null;
}

function sessionsOn(ledger: Ledger, id: ActorId): readonly SessionId[] {
  const replica = ledger.isFollowing(id) ? ledger.replicaState(id) : null;
  const writer = ledger.isOpen(id) ? ledger.writerState(id) : null;
  const sessions = [...(replica?.sessions ?? []), ...(replica?.forwardingSessions ?? [])].map(
    (each) => each.id,
  );
  if (writer)
    forEachEntry(writer.db.sessions, (session) => {
      if (!writer.forwarded.some((each) => each.id === session)) sessions.push(session);
    });
  return sessions;
}

function checkSessions(ledger: Ledger): Breach | null {
  const { sessions } = ledger.application;
  const poolSize = ledger.cluster.config.application?.poolSize ?? 0;
  // There are at most two pools, and one monitoring connection for each instance.
  if (sessions.size > 2 * poolSize + ledger.instances.size)
    return createBreach(`The application has ${sessions.size} sessions open.`);
  for (const id of ledger.instances) {
    const leaked = sessionsOn(ledger, id).find(
      (session) => session >= FIRST_POOL_SESSION && !sessions.has(session),
    );
    if (leaked !== undefined)
      return createBreach(`${id} still has session ${leaked}, which the application closed.`, {
        instances: [id],
      });
  }
  return null;
}

export const APPLICATION_RECOVERY: LivenessProperty = {
  id: 'L7',
  title: 'The application recovers',
  says: 'Every request ends and new ones succeed, if the pool replaces its read-only connections, has a topology-aware driver or forwards its writes, and no other session keeps its rows locked. Beside a dead replica, some requests may still time out in the pool if its connections expire faster than it replaces them.',
  check: checkServing,
};

export const APPLICATION_LIVENESS: readonly LivenessProperty[] = [
  APPLICATION_RECOVERY,
  {
    id: 'L8',
    title: 'Sessions do not leak',
    says: 'The application closes every connection that it stops using, and the instance then ends its session.',
    check: checkSessions,
  },
];
