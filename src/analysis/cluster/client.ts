import type { SessionId } from '../../sim/database/ids.ts';
import { clientOfSession, isConsoleSession } from '../../sim/database/statements/connections.ts';
import { findInstanceView, isNodeReachable } from '../../status/components/nodes.ts';
import { formatSpan } from '../../text/time.ts';
import type { RowRead } from '../requests/row/row-read.ts';
import { groupQuorumStatus } from '../requests/write/group-status.ts';
import type { WriteLifecycle } from '../requests/write/write-lifecycle.ts';
import { hasLostWriter } from '../writes/write-progress.ts';
import type { Context } from './context.ts';
import type { ClientModel, RequestLabel } from './model.ts';
import { requestLabel, resultWordings } from './values/request.ts';

interface ClientStatus extends Pick<ClientModel, 'state' | 'request' | 'wordings'> {
  readonly hasCommitted?: true;
}

const NO_REQUEST: RequestLabel = { lines: [] };
const IDLE: ClientStatus = { state: 'idle', request: NO_REQUEST, wordings: [] };
const waiting = (request = NO_REQUEST, label = 'waiting'): ClientStatus => ({
  state: 'waiting',
  request,
  wordings: [label],
});
const failed = (request: RequestLabel, isLost: boolean): ClientStatus => ({
  state: 'failed',
  request,
  wordings: isLost ? ['connection lost', 'error'] : ['error'],
});

const hasWaitingClient = ({ clients }: Context['view']): boolean =>
  clients.some(({ waitingSinceUs }) => waitingSinceUs !== null);

const isSessionWaiting = ({ clients }: Context['view'], session: SessionId): boolean =>
  clients.some(
    ({ id, waitingSinceUs }) => id === clientOfSession(session) && waitingSinceUs !== null,
  );

function readStatus({ view, request: { row } }: Context, read: RowRead): ClientStatus {
  const [request, wordings] = [requestLabel(read.statement, row), resultWordings(read)];
  if (wordings) return { state: 'answered', request, wordings };
  const { reply, session } = read;
  if (reply?.refused === null) return failed(request, reply.lost);
  // The client retries a refused statement, unless it addressed one instance.
  return reply && !isSessionWaiting(view, session)
    ? { state: 'failed', request, wordings: ['refused'] }
    : waiting(request);
}

function committedStatus(
  { stages, sinceUs }: WriteLifecycle,
  request: RequestLabel,
): ClientStatus | null {
  const answered = stages[4];
  if (!answered) return null;
  const latency = formatSpan(answered.timeUs - sinceUs);
  const wordings = [`committed in ${latency}`, 'committed'];
  return { state: 'committed', request, wordings, hasCommitted: true };
}

/** The user's own write keeps its result, whatever the workload's clients do afterward. */
function keptStatus(
  { view, group, request: { row } }: Context,
  write: WriteLifecycle,
  isConnected: boolean,
): ClientStatus {
  const request = requestLabel(write.statement, row);
  if (write.reply?.problem) return failed(request, write.reply.lost);
  if (write.isRolledBack) return { ...IDLE, request, wordings: ['rolled back'] };
  const committed = committedStatus(write, request);
  // A check mark would claim that the cluster still commits.
  if (committed) return isConnected && group.writesOk ? committed : { ...committed, state: 'idle' };
  if (!isSessionWaiting(view, write.session))
    return { ...IDLE, request, wordings: [write.reply ? 'no change' : 'uncommitted'] };
  return waiting(request, group.writesOk ? 'waiting' : 'no quorum');
}

function writeStatus(
  { view, isFollowingWrite, request: { row } }: Context,
  write: WriteLifecycle,
): ClientStatus {
  const { reply, statement } = write;
  const request = requestLabel(statement, row);
  if (isFollowingWrite && reply?.problem) return failed(request, reply.lost);
  // The picture keeps the old writer's last write, but the client has moved on.
  if (!isFollowingWrite && write.isAccepted && write.recovery)
    return hasWaitingClient(view) ? waiting() : IDLE;
  const committed = committedStatus(write, row ? request : NO_REQUEST);
  if (committed) return committed;
  // A write that ended in an error never reaches its last stage.
  const isOver = reply !== null || (!view.application && !hasWaitingClient(view));
  return isOver ? IDLE : waiting(request);
}

/** Under load, single writes pass too quickly to read, so the status sums them up. */
function workStatus(context: Context): ClientStatus {
  const { view, group, write, lsnsPerColumn } = context;
  const { isWriteStalled } = groupQuorumStatus(view, group, write);
  const isBlocked = !group.writesOk || isWriteStalled;
  if (lsnsPerColumn > 1 && !isBlocked) return { ...IDLE, wordings: ['committing'] };
  // A write that has waited for minutes is older than the events that are searched.
  const isWaiting = isBlocked && hasWaitingClient(view);
  const status = write ? writeStatus(context, write) : isWaiting ? waiting() : IDLE;
  // The previous write's result would seem to say that the cluster still commits.
  if (status.hasCommitted && !group.writesOk && !context.isFollowingWrite)
    return { ...IDLE, wordings: ['no quorum'] };
  const lacksQuorum = status.state === 'waiting' && isWriteStalled && !group.writesOk;
  return lacksQuorum ? { ...status, wordings: ['waiting, no quorum', 'waiting'] } : status;
}

const pageReadStatus = ({ page }: Context): ClientStatus =>
  page && page.stages.length < 4 ? waiting({ lines: ['SELECT'] }) : IDLE;

function clientStatus(context: Context, isConnected: boolean): ClientStatus {
  const { view, write, options, isFollowingWrite, request } = context;
  if (request.read) return readStatus(context, request.read);
  if (options.keeps && write) return keptStatus(context, write, isConnected);
  if (options.follows === 'read') return pageReadStatus(context);
  if (view.application?.problem && !isFollowingWrite) return waiting();
  const own = workStatus(context);
  if (isConnected) return own;
  const reason = context.writer?.state === 'recovering' ? 'waiting' : 'no writer';
  if (!isFollowingWrite || own === IDLE) return waiting(NO_REQUEST, reason);
  // A check mark next to an unreachable writer would claim that it still commits.
  return own.state === 'committed' ? { ...own, state: 'idle' } : own;
}

/** A step about something else leaves the statement and its latency to the caption. */
function withoutAside(
  { view, write, options: { subject } }: Context,
  { hasCommitted, ...status }: ClientStatus,
): ClientStatus {
  if (!subject || subject.parts.includes('client')) return status;
  if (!hasCommitted) return { ...status, request: NO_REQUEST };
  // While the client waits again, a bare “committed” would seem to be about the later write.
  const word = write && isSessionWaiting(view, write.session) && status.request.written;
  const wordings = word ? [`committed ${word}`, word] : ['committed'];
  return { ...status, request: NO_REQUEST, wordings };
}

function clientName({ request: { row, read }, write, options }: Context): ClientModel['name'] {
  if (options.keeps) return 'You';
  const session = (read ?? write)?.session;
  if ((options.follows || read) && session !== undefined && isConsoleSession(session)) return 'You';
  // A row without a request is that of the user's upcoming statement.
  return row && (session === undefined || isConsoleSession(session)) ? 'You' : 'Client';
}

/** The client of a followed write is still drawn beside its original writer after that has failed. */
const lostWriterId = ({ write, isFollowingWrite }: Context): string | null =>
  isFollowingWrite && write?.isAccepted && hasLostWriter(write) ? write.instance : null;

/** Until the record changes, a client that looks up the endpoint cannot reach the new writer. */
function withDnsRecord(client: ClientModel, { endpoint }: Context['view']): ClientModel {
  const dns = { target: endpoint.writer, isStale: endpoint.moving };
  if (endpoint.writer === client.instanceId) return { ...client, dns };
  return { ...client, ...IDLE, wordings: ['old address'], isConnected: false, dns };
}

export function deriveClient(context: Context): ClientModel | null {
  const { view, writer, page, options, hides, request } = context;
  if (hides('client') || hides('instances')) return null;
  const lostId = request.read ? null : lostWriterId(context);
  const ownId = options.follows === 'read' ? (request.read ?? page)?.instance : lostId;
  const instance = findInstanceView(view, ownId ?? null) ?? writer;
  if (!instance) return null;
  const queried = findInstanceView(view, request.read?.instance ?? null) ?? instance;
  const isConnected = isNodeReachable(queried) && lostId === null;
  const client = {
    ...withoutAside(context, clientStatus(context, isConnected)),
    name: clientName(context),
    instanceId: instance.id,
    queriedId: queried.id,
    isConnected,
  };
  return context.shows('dns') ? withDnsRecord(client, view) : client;
}
