import { type Application, endpointsOf } from '../../sim/aurora/application/application.ts';
import { READER_ENDPOINT } from '../../sim/aurora/application/dns.ts';
import { RECONNECT_DELAY } from '../../sim/aurora/application/pool.ts';
import type { AuroraEnvelope, AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { QueryMessage, QueryReply } from '../../sim/aurora/messages/messages.ts';
import type { DnsRecords } from '../../sim/aurora/messages/messages-application.ts';
import type { NoteOf } from '../../sim/aurora/notes/notes.ts';
import { getStorageNode, instanceIds, type World } from '../../sim/aurora/view/view-actors.ts';
import type { Lsn, SessionId } from '../../sim/database/ids.ts';
import { APPLICATION_ID } from '../../sim/database/statements/connections.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { Envelope } from '../../sim/engine/sim-event.ts';
import type { Micros } from '../../sim/engine/time.ts';

/** A request that has started and has not ended. */
export interface TrackedRequest {
  readonly id: number;
  readonly startUs: Micros;
  /** The value that the request writes, or the empty string if it has not sent a write. */
  item: string;
  writeAttempts: number;
  /** The commit that an instance has acknowledged for the request's latest write, if any. */
  commit: { readonly lsn: Lsn; readonly session: SessionId } | null;
  /** True if the checker has found the write in the durable log without such an acknowledgment. */
  isFoundDurable: boolean;
}

/** A session that the application has opened and not closed, with the request that it is running. */
interface TrackedSession {
  readonly request: TrackedRequest | undefined;
  readonly statement: Statement;
}

export const isQuit = (statement: Statement): boolean =>
  statement.kind === 'system' && statement.does === 'quit';

function itemWrittenBy(statement: Statement): string | null {
  if (statement.kind === 'insert') return String(statement.rows[0]?.[1]);
  const [assignment] = statement.kind === 'update' ? statement.set : [];
  return assignment && 'value' in assignment ? String(assignment.value) : null;
}

/**
 * True if the pool's slots spend longer reconnecting than open, so that a healthy cluster may not
 * get enough connections for the load. A topology-aware driver tries a dead replica before it falls
 * back to the writer, and that costs a reconnect delay each time that a connection expires.
 */
function isPoolMostlyEmpty(world: World): boolean {
  const config = world.network.cluster.config.application;
  if (config?.driver !== 'topology-aware' || !endpointsOf(config).includes(READER_ENDPOINT))
    return false;
  return (
    (config.maxLifetimeUs ?? Infinity) < RECONNECT_DELAY.fromUs &&
    instanceIds(world).some((id) => getStorageNode(world, id).state === 'down')
  );
}

/** The checker's record of the application's requests and sessions, and of what DNS was told. */
export class ApplicationTracker {
  readonly requests = new Map<number, TrackedRequest>();
  startedCount = 0;
  readonly sessions = new Map<SessionId, TrackedSession>();
  /** Each version of the records that the control plane has reported, oldest first. */
  readonly reports: { readonly fromUs: Micros; readonly records: DnsRecords }[];
  /** The time of the last intervention, or of the last failed attempt that the settings do not explain. */
  disturbedUs: Micros = 0;
  /** The number of requests that started after `disturbedUs` and have completed. */
  servedCount = 0;

  constructor(records: DnsRecords) {
    this.reports = [{ fromUs: 0, records }];
  }

  /** Records the message that an event delivers. Called before the checks run. */
  onDelivery(envelope: AuroraEnvelope): void {
    if (envelope.type === 'INTERVENTION') this.#disturb(envelope.atUs);
    else if (envelope.type === 'REPLY') this.#onReply(envelope);
    else if (envelope.type === 'CLUSTER_DESCRIPTION') {
      const { writer, readers } = envelope.message;
      const last = this.reports.at(-1)?.records;
      if (writer !== last?.writer || readers.join() !== last.readers.join())
        this.reports.push({ fromUs: envelope.atUs, records: { writer, readers } });
    }
  }

  onRequestNote({ request: id, state, instance }: NoteOf<'request'>, world: World): void {
    const atUs = world.position.timeUs;
    if (state === 'started') {
      this.startedCount++;
      const write = { item: '', writeAttempts: 0, commit: null, isFoundDurable: false };
      this.requests.set(id, { id, startUs: atUs, ...write });
      return;
    }
    if (state === 'retrying' || state === 'failed') {
      // An attempt without an instance ended while it was waiting for a connection.
      if (instance !== null || !isPoolMostlyEmpty(world)) this.#disturb(atUs);
    } else if ((this.requests.get(id)?.startUs ?? 0) > this.disturbedUs) this.servedCount++;
    if (state !== 'retrying') this.requests.delete(id);
  }

  onSent({ envelope, sent }: AuroraEvent, world: World): void {
    if (envelope.to !== APPLICATION_ID) return;
    for (const each of sent) if (each.type === 'QUERY') this.#onQuery(each.message, world);
  }

  #disturb(atUs: Micros): void {
    this.disturbedUs = atUs;
    this.servedCount = 0;
  }

  #onQuery({ session, statement }: QueryMessage, world: World): void {
    if (isQuit(statement)) {
      this.sessions.delete(session);
      return;
    }
    // A SELECT does not name its request, so the pool's state supplies the ID and nothing else.
    const app = world.actor(APPLICATION_ID)?.context as Application;
    const id = app.connections.find(({ socket }) => socket?.session === session)?.request?.id;
    const request = this.requests.get(id ?? -1);
    this.sessions.set(session, { request, statement });
    const item = itemWrittenBy(statement);
    if (request === undefined || item === null) return;
    request.item = item;
    request.writeAttempts++;
  }

  #onReply({
    message: { session, commit, lost },
    lost: lostInTransit,
  }: Envelope<QueryReply>): void {
    if (session === null || lostInTransit !== null) return;
    const request = this.sessions.get(session)?.request;
    if (request && commit) request.commit = { lsn: commit.lsn, session };
    if (lost) this.sessions.delete(session);
  }
}
