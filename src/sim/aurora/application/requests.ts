/** Runs the application's requests: arrival, waiting for a connection, replies and retries. */
import type { Statement } from '../../database/statements/statement.ts';
import { type ActorId, arm } from '../../engine/effect.ts';
import { randomIntBelow } from '../../engine/random/keyed-random.ts';
import { signal } from '../../engine/signal.ts';
import { type Micros, seconds } from '../../engine/time.ts';
import type { QueryReply } from '../messages/messages.ts';
import type { ResumeRequestTimer } from '../messages/messages-application.ts';
import { note } from '../notes/note.ts';
import type { NoteOf } from '../notes/notes.ts';
import type { CloseReason } from '../notes/notes-application.ts';
import type { ApplicationConfig, Endpoint } from '../settings/application-config.ts';
import {
  type Connection,
  enterPhase,
  type Request,
  type Step,
  sendStatement,
} from './application.ts';
import { errorNumberOf, MYSQL_ERROR } from './mysql-errors.ts';
import { armReplyTimeout, closeConnection, releaseConnection } from './pool.ts';
import { insertStatement, missesWriteOf, readStatement, updateStatement } from './statements.ts';

/** Further requests fail at once, so that a pool that hangs for hours does not exhaust memory. */
const MAX_WAITING_REQUESTS = 2_000;

const endpointFor = (config: ApplicationConfig, { stage }: Request): Endpoint =>
  stage === 'write' ? config.writeEndpoint : config.readEndpoint;

function reportRequest(
  { app, effects, atUs }: Step,
  { id }: Request,
  state: NoteOf<'request'>['state'],
  instance: ActorId | null = null,
  error: number | null = null,
): void {
  effects.push(note({ type: 'request', request: id, state, error, instance }));
  if (state === 'started' || state === 'retrying') return;
  app.endedCounts = { ...app.endedCounts, [state]: app.endedCounts[state] + 1 };
  if (state !== 'succeeded') app.lastProblem = { ending: state, atUs };
}

/**
 * Schedules the next request at a random time within its own interval, so that every second has the
 * same number of requests. Arrivals do not depend on how earlier requests fared.
 */
export function scheduleNextRequest({ app, effects, atUs, random }: Step): void {
  const startOfInterval = (request: number): Micros =>
    Math.ceil((request * seconds(1)) / app.config.requestsPerSecond);
  const fromUs = startOfInterval(app.requestCount);
  const dueUs = fromUs + randomIntBelow(random, startOfInterval(app.requestCount + 1) - fromUs);
  effects.push(arm('request', dueUs - atUs, signal('NEXT_REQUEST')));
}

export function startRequest(step: Step): void {
  const { app, atUs } = step;
  const stage = app.config.request === 'read' ? 'read' : 'write';
  const request: Request = { id: app.requestCount++, stage, retries: 0, sinceUs: atUs };
  reportRequest(step, request, 'started');
  scheduleNextRequest(step);
  if (app.waiting.length + app.paused.length < MAX_WAITING_REQUESTS) enqueue(step, request);
  else reportRequest(step, request, 'failed');
}

function enqueue({ app, atUs }: Step, request: Request): void {
  app.waiting = [...app.waiting, { ...request, sinceUs: atUs }];
}

/**
 * Gives the waiting requests the connections that have been idle longest, and fails those that have
 * waited too long. Every event ends with this.
 */
export function dispatchRequests(step: Step): void {
  const { app, atUs } = step;
  const { config, waiting } = app;
  if (waiting.length === 0) return;
  const idle = app.connections
    .filter(({ phase }) => phase === 'idle')
    .sort((a, b) => a.sinceUs - b.sinceUs);
  const deadlineOf = ({ sinceUs }: Request): Micros =>
    sinceUs + (config.acquireTimeoutUs ?? Infinity);
  app.waiting = waiting.filter((request) => {
    const index = idle.findIndex(({ endpoint }) => endpoint === endpointFor(config, request));
    const [connection] = index < 0 ? [] : idle.splice(index, 1);
    if (connection) execute(step, connection, request);
    else if (atUs >= deadlineOf(request)) retryOrFail(step, request, null, null);
    else return true;
    return false;
  });
  const [oldest] = app.waiting;
  if (oldest && config.acquireTimeoutUs !== null)
    step.effects.push(arm('acquire', deadlineOf(oldest) - atUs, signal('ACQUIRE_TIMEOUT')));
}

function execute(step: Step, connection: Connection, request: Request): void {
  const { socket } = enterPhase(step, connection, 'busy', { request });
  if (socket) sendStatement(step, socket, statementFor(step, request));
  armReplyTimeout(step, connection, step.app.config.readTimeoutUs);
}

function statementFor({ app }: Step, { id, stage }: Request): Statement {
  if (stage === 'read') return readStatement(id);
  if (app.config.request !== 'checkout') return updateStatement(id);
  // Without an idempotency key, every attempt gets a new order ID, as with AUTO_INCREMENT.
  return insertStatement(id, app.config.usesIdempotencyKey ? id : app.insertCount++);
}

export function onStatementReply(step: Step, connection: Connection, reply: QueryReply): void {
  const { request, socket } = connection;
  if (request === null || socket === null) return;
  const { config } = step.app;
  const error = errorNumberOf(reply);
  const checksOwnWrite = config.request === 'update-then-read';
  const wasAlreadyInserted =
    error === MYSQL_ERROR.duplicateKey && config.usesIdempotencyKey && request.retries > 0;
  if (reply.lost) abortStatement(step, connection, 'broken', error);
  else if (error !== null && !wasAlreadyInserted) onStatementError(step, connection, error);
  else if (checksOwnWrite && request.stage === 'write')
    startReadBack(step, connection, { ...request, stage: 'read' });
  else {
    const isStale = checksOwnWrite && missesWriteOf(request.id, reply.result);
    reportRequest(step, request, isStale ? 'stale' : 'succeeded', socket.instance);
    releaseConnection(step, connection, null);
  }
}

/** Handles an error that left the connection open. A plain pool keeps even a read-only connection. */
function onStatementError(step: Step, connection: Connection, error: number): void {
  const { onReadOnlyError, driver } = step.app.config;
  const { request, socket } = connection;
  const discardsReadOnly = onReadOnlyError === 'discard' || driver === 'topology-aware';
  if (request) retryOrFail(step, request, socket?.instance ?? null, error);
  if (error === MYSQL_ERROR.readOnly && discardsReadOnly)
    closeConnection(step, connection, 'read-only', error);
  else releaseConnection(step, connection, error);
}

function startReadBack(step: Step, connection: Connection, request: Request): void {
  const { readDelayUs, readEndpoint } = step.app.config;
  // Staying on the connection matters for write forwarding, which is consistent only per session.
  if (readDelayUs === 0 && connection.endpoint === readEndpoint) {
    execute(step, connection, request);
    return;
  }
  releaseConnection(step, connection, null);
  if (readDelayUs === 0) enqueue(step, request);
  else pause(step, request, readDelayUs);
}

/** Closes a connection in the middle of a statement, and retries or fails its request. */
export function abortStatement(
  step: Step,
  connection: Connection,
  reason: CloseReason,
  error: number | null = MYSQL_ERROR.connectionLost,
): void {
  const { request, socket } = connection;
  if (request) retryOrFail(step, request, socket?.instance ?? null, error);
  closeConnection(step, connection, reason, error);
}

function retryOrFail(
  step: Step,
  request: Request,
  instance: ActorId | null,
  error: number | null,
): void {
  const { maxRetries, retryDelayUs } = step.app.config;
  const isTransient = error !== MYSQL_ERROR.duplicateKey && error !== MYSQL_ERROR.unknown;
  const willRetry = isTransient && request.retries < maxRetries;
  reportRequest(step, request, willRetry ? 'retrying' : 'failed', instance, error);
  if (willRetry) pause(step, { ...request, retries: request.retries + 1 }, retryDelayUs);
}

function pause({ app, effects }: Step, request: Request, delayUs: Micros): void {
  const timer: ResumeRequestTimer = { type: 'RESUME_REQUEST', request: request.id };
  app.paused = [...app.paused, request];
  effects.push(arm(`resume ${request.id}`, delayUs, timer));
}

export function resumeRequest(step: Step, timer: ResumeRequestTimer): void {
  const { app } = step;
  const request = app.paused.find(({ id }) => id === timer.request);
  app.paused = app.paused.filter((each) => each !== request);
  if (request) enqueue(step, request);
}
