/** Logs the requests of a connection of the built-in workload or of the SQL console. */

import type { Client, PendingStatement } from '../../../../sim/aurora/client/client-connection.ts';
import type { QueryReply } from '../../../../sim/aurora/messages/messages.ts';
import { CLUSTER_ENDPOINT, LOAD_GENERATOR_ID } from '../../../../sim/aurora/volume/topology.ts';
import type { Statement } from '../../../../sim/database/statements/statement.ts';
import type { Micros } from '../../../../sim/engine/time.ts';
import { mayHaveRun } from '../../../writes/write-fate.ts';
import { isWriteOrCommit, WRITE_STATEMENT_KINDS } from '../../../writes/write-record.ts';
import { LOCK_WAIT } from '../outage-tracker.ts';
import type { RequestLog } from '../request-log.ts';
import { begunBy, findAbandonedWrite, type SourceContext } from './source.ts';

export interface ConnectionState {
  readonly client: Client;
  /** Since when a write has waited without progress. Null if there is none, or it waits for a lock. */
  readonly writeSinceUs: Micros | null;
  /** When that write began, however it has progressed since. Null if there is none. */
  readonly beganUs: Micros | null;
}

const changesRows = ({ kind }: Statement): boolean => WRITE_STATEMENT_KINDS.includes(kind);

const isWrite = ({ statement }: PendingStatement): boolean => isWriteOrCommit(statement);

/** A write of the workload also waits while it is queued behind a read or its own BEGIN. */
const hasWrite = ({ current, queue, isApplication }: Client): boolean =>
  current !== null && (isWrite(current) || (isApplication && queue.some(isWrite)));

/** Returns the endpoint whose outages the current read counts toward, or null if there is no read. */
function readEndpointOf({ current, isApplication }: Client, log: RequestLog) {
  if (current?.statement.kind !== 'select') return null;
  const isShared = log.hasDriver && (isApplication || log.hasSteadyReads);
  return isShared ? LOAD_GENERATOR_ID : current.endpoint;
}

/**
 * The client ignores some replies and retries after others, and then it keeps its statement. The two
 * states can come from different replays of the run, so they share no objects.
 */
const hasMovedOn = (before: Client, { current, queue }: Client): boolean =>
  current === null || queue.length < before.queue.length;

/** A long statement does not wait while it still produces redo records. */
function waitStartUs({ event, log }: SourceContext, before: ConnectionState | undefined): Micros {
  const sinceUs = before?.writeSinceUs ?? event.timeUs;
  const isLong = event.timeUs - sinceUs > log.nominalWaitUs;
  return isLong && event.notes.some(({ type }) => type === 'mtr-closed') ? event.timeUs : sinceUs;
}

/** An error in any statement of a transaction fails its write. One in a read before it does not. */
const failsWrite = (client: Client, { problem }: QueryReply): boolean => {
  const { current, inTransaction } = client;
  if (problem === null || current === null || !hasWrite(client)) return false;
  return isWrite(current) || inTransaction || current.statement.kind === 'begin';
};

/** True if the connection's next statement, if any, belongs to another write. */
function endsWrite(answered: Client, next: Client, reply: QueryReply): boolean {
  const { current, inTransaction } = answered;
  if (reply.commit || failsWrite(answered, reply) || !hasWrite(next) || !current) return true;
  return current.statement.kind === 'commit' || (isWrite(current) && !inTransaction);
}

/**
 * A transaction is timed from its last change of a row, like the picture's. If an earlier statement
 * of it was held up, such as its BEGIN during a failover, then that wait counts too.
 */
function continuesWait(
  { event, log }: SourceContext,
  { client: answered, beganUs }: ConnectionState,
  next: Client,
  reply: QueryReply,
): boolean {
  if (endsWrite(answered, next, reply)) return false;
  const isHeld = beganUs !== null && event.timeUs - beganUs >= log.heldLimitUs;
  return isHeld || (next.isApplication && next.current?.statement.kind === 'commit');
}

const writeStartUs = ({ event }: SourceContext, client: Client, continued?: ConnectionState) =>
  hasWrite(client) ? (continued?.beganUs ?? event.timeUs) : null;

export function followConnection(
  context: SourceContext,
  before: ConnectionState | undefined,
  client: Client,
): ConnectionState {
  const { event, log, locked } = context;
  const { message } = event.envelope;
  const isAnswered = before && message.type === 'REPLY' && hasMovedOn(before.client, client);
  const continues = !isAnswered || continuesWait(context, before, client, message);
  if (isAnswered) {
    logWriteReply(context, before, message, continues);
    logReadReply(context, before.client, message);
  }
  const isLocked = locked.has(client.session);
  const isWriting = hasWrite(client);
  const sinceUs = isAnswered ? event.timeUs : waitStartUs(context, before);
  const waits = isWriting ? [isLocked ? LOCK_WAIT : sinceUs] : [];
  log.setWaitingWrites(event, client.id, Number(isWriting), waits);
  logWaitingRead(context, client);
  const beganUs = writeStartUs(context, client, continues ? before : undefined);
  log.waits.setOldest(client.id, beganUs);
  return { client, writeSinceUs: isWriting && !isLocked ? sinceUs : null, beganUs };
}

function logWaitingRead({ event, log, locked }: SourceContext, client: Client): void {
  const endpoint = readEndpointOf(client, log);
  if (endpoint === null || client.sinceUs === null) return;
  const sinceUs = locked.has(client.session) ? LOCK_WAIT : client.sinceUs;
  const tracker = log.readsAt(endpoint);
  // A read that hangs while others succeed is no outage, until the next one queues behind it.
  const { message } = event.envelope;
  const isQueued = message.type === 'SUBMIT' && message.statements[0]?.kind === 'select';
  if (log.hasDriver && client.isApplication && isQueued && sinceUs < event.timeUs)
    tracker.fail(event, event.timeUs, true);
  tracker.setWaits(event, client.id, [sinceUs]);
}

function logWriteReply(
  context: SourceContext,
  { client, writeSinceUs, beganUs }: ConnectionState,
  reply: QueryReply,
  continues: boolean,
): void {
  const { event, log, commit, world } = context;
  const sinceUs = writeSinceUs ?? event.timeUs;
  const firstUs = beganUs ?? sinceUs;
  // A retry counts from its last attempt, so it overtakes the clients that have yet to reconnect.
  if (commit) log.addCommit(begunBy(commit, firstUs), Math.max(sinceUs, commit.sentUs));
  if (failsWrite(client, reply)) {
    if (mayHaveCommitted(client, reply))
      log.addUnanswered(event, firstUs, findAbandonedWrite(context, reply.session), world);
    else log.addFailed(event, firstUs);
    // An SQL error leaves the connection open, and says nothing about the cluster.
    if (reply.lost && client.current && isWrite(client.current))
      log.writes.fail(event, sinceUs, client.isApplication);
  } else if (!commit && beganUs !== null && !continues) log.waits.end('answered', event, beganUs);
}

function mayHaveCommitted({ current, inTransaction }: Client, reply: QueryReply): boolean {
  if (!mayHaveRun(reply) || !current) return false;
  return isWrite(current) && !(inTransaction && changesRows(current.statement));
}

function logReadReply({ event, log }: SourceContext, client: Client, reply: QueryReply): void {
  const endpoint = readEndpointOf(client, log);
  if (endpoint === null) return;
  const sinceUs = client.sinceUs ?? event.timeUs;
  const { from } = event.envelope;
  // The driver retries a failed read, so the failure alone is no outage.
  const isFinal = endpoint !== LOAD_GENERATOR_ID;
  if (reply.lost) log.readsAt(endpoint).fail(event, sinceUs, client.isApplication, isFinal);
  if (reply.problem === null) {
    log.addRead(event, endpoint, sinceUs, !isFinal && client.isApplication ? from : undefined);
    log.reads.get(from)?.endDetour(event);
    // The writer now serves the reads that were meant for these replicas.
    if (endpoint === CLUSTER_ENDPOINT)
      for (const replica of client.unresponsive)
        log.readsAt(replica).succeedElsewhere(event, sinceUs);
  }
  log.readsAt(endpoint).setWaits(event, client.id, []);
}
