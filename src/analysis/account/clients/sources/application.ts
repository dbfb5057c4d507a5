/** Logs the requests of an application, which also wait for a connection from its pool. */
import type { Application, Request } from '../../../../sim/aurora/application/application.ts';
import { MYSQL_ERROR } from '../../../../sim/aurora/application/mysql-errors.ts';
import type { NoteOf } from '../../../../sim/aurora/notes/notes.ts';
import { APPLICATION_ID } from '../../../../sim/database/statements/connections.ts';
import type { Micros } from '../../../../sim/engine/time.ts';
import { LOCK_WAIT } from '../outage-tracker.ts';
import type { SourceContext } from './source.ts';

export interface ApplicationState {
  readonly app: Application;
  /** When the pool was last freed from lock waits. Null while it has one, which can exhaust it. */
  readonly unlockedUs: Micros | null;
}

const requestsOf = ({ connections, waiting }: Application): readonly Request[] => [
  ...connections.flatMap(({ request }) => request ?? []),
  ...waiting,
];

export function followApplication(
  context: SourceContext,
  before: ApplicationState | undefined,
  app: Application,
): ApplicationState {
  const { event, log, locked } = context;
  if (before) {
    logSuccess(context, before.app);
    for (const note of event.notes) if (note.type === 'request') logFailure(context, before, note);
  }
  const isLocked = app.connections.some(({ socket }) => socket && locked.has(socket.session));
  const unlockedUs = isLocked ? null : (before?.unlockedUs ?? event.timeUs);
  const waits: Record<Request['stage'], Micros[]> = { write: [], read: [] };
  for (const { stage, sinceUs } of requestsOf(app))
    waits[stage].push(Math.max(sinceUs, unlockedUs ?? LOCK_WAIT));
  log.setWaitingWrites(event, APPLICATION_ID, waits.write.length, waits.write);
  log.readsAt(APPLICATION_ID).setWaits(event, APPLICATION_ID, waits.read);
  return { app, unlockedUs };
}

function logSuccess({ event, log, commit }: SourceContext, app: Application): void {
  const { message, to } = event.envelope;
  if (to !== APPLICATION_ID || message.type !== 'REPLY' || message.problem !== null) return;
  const request = app.connections.find(
    ({ socket }) => socket?.session === message.session,
  )?.request;
  if (request?.stage === 'read') log.addRead(event, APPLICATION_ID, request.sinceUs);
  else if (request && commit) log.addCommit(commit, request.sinceUs);
}

function logFailure(
  { event, log }: SourceContext,
  { app, unlockedUs }: ApplicationState,
  { request: id, state, error }: NoteOf<'request'>,
): void {
  if (state !== 'failed' && state !== 'retrying') return;
  // A request that a full queue rejects has never been in it.
  const request = requestsOf(app).find((each) => each.id === id);
  const isWrite = (request?.stage ?? app.config.request) !== 'read';
  if (isWrite && error === MYSQL_ERROR.connectionLost) log.addUncommitted(event, 'unknown');
  else if (isWrite && state === 'failed') log.addUncommitted(event, 'failed');
  const isSqlError = error === MYSQL_ERROR.duplicateKey || error === MYSQL_ERROR.unknown;
  if (isSqlError || unlockedUs === null) return;
  const sinceUs = Math.max(request?.sinceUs ?? event.timeUs, unlockedUs);
  (isWrite ? log.writes : log.readsAt(APPLICATION_ID)).fail(event, sinceUs, true);
}
