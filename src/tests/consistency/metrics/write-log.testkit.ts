/** Times every write, from the replies on the wire and the statements that the clients hold. */
import type { Application } from '../../../sim/aurora/application/application.ts';
import { MYSQL_ERROR } from '../../../sim/aurora/application/mysql-errors.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Client, PendingStatement } from '../../../sim/aurora/client/client-connection.ts';
import { NO_WRITER_MESSAGE } from '../../../sim/aurora/client/client-reconnect.ts';
import type { QueryReply } from '../../../sim/aurora/messages/messages.ts';
import type { NoteOf } from '../../../sim/aurora/notes/notes.ts';
import { getActorState, getClient, type World } from '../../../sim/aurora/view/view-actors.ts';
import { LOAD_GENERATOR_ID } from '../../../sim/aurora/volume/topology.ts';
import { APPLICATION_ID } from '../../../sim/database/statements/connections.ts';
import type { Micros } from '../../../sim/engine/time.ts';

export interface Write {
  readonly beganUs: Micros;
  readonly endUs: Micros;
  /** An `answered` write has neither committed nor failed, such as one within an open transaction. */
  readonly outcome: 'committed' | 'failed' | 'unknown' | 'answered';
  readonly txn?: number | undefined;
}

interface Connection {
  readonly client: Client;
  /** Since when a write has waited for the present statement. */
  readonly waitsSinceUs: Micros | null;
  /** When the write's first statement that was held up began, and when its last change of a row did. */
  readonly heldUs: Micros | null;
  readonly changedUs: Micros | null;
}

const changesRows = ({ statement }: PendingStatement) =>
  /^(insert|update|delete)/.test(statement.kind);
const isWrite = (pending: PendingStatement): boolean =>
  changesRows(pending) || /^(commit|create|alter|drop|truncate)/.test(pending.statement.kind);

function beganUsOf({ client, waitsSinceUs, heldUs, changedUs }: Connection): Micros | null {
  const isCommitting = client.isApplication && client.current?.statement.kind === 'commit';
  return heldUs ?? (isCommitting ? changedUs : null) ?? waitsSinceUs;
}

function outcomeOf({ current, inTransaction }: Client, reply: QueryReply): Write['outcome'] {
  if (reply.problem === null) return reply.commit ? 'committed' : 'answered';
  const mayHaveRun = reply.lost && !reply.refused && reply.problem !== NO_WRITER_MESSAGE;
  const couldCommit = current && isWrite(current) && !(inTransaction && changesRows(current));
  return mayHaveRun && couldCommit ? 'unknown' : 'failed';
}

export class WriteLog {
  readonly ended: Write[] = [];
  /** When each typed statement was answered. */
  readonly answerTimes = new Map<PendingStatement['statement'], Micros>();
  readonly limitUs: Micros;
  readonly #connections = new Map<string, Connection>();
  /** When each of the application's unfinished writes started. */
  readonly #requests = new Map<number, Micros>();
  /** When each raw write that a writer has taken was sent. It commits them in order. */
  #rawWrites: Micros[] = [];
  #application: Application | undefined;

  constructor(limitUs: Micros) {
    this.limitUs = limitUs;
  }

  /** Returns when each write that has no answer yet began. */
  openTimes(): readonly Micros[] {
    const connections = [...this.#connections.values()];
    return [
      ...connections.flatMap((each) => beganUsOf(each) ?? []),
      ...this.#requests.values(),
      ...this.#rawWrites,
    ];
  }

  /** Returns when each connection sent the statement that it waits for, be it a read or a write. */
  statementTimes(): readonly Micros[] {
    return [...this.#connections.values()].flatMap(({ client }) => client.sinceUs ?? []);
  }

  read(event: AuroraEvent, world: World): void {
    const { to } = event.envelope;
    this.#readRawWrites(event);
    if (to === APPLICATION_ID) this.#readApplication(event, world);
    else if (/^(app|you)\d/.test(to)) this.#readConnection(event, getClient(world, to).context);
  }

  /** A raw write has no connection, so a writer that fails never answers it. */
  #readRawWrites({ envelope, notes, timeUs, accepted }: AuroraEvent): void {
    const { message, to, sentUs } = envelope;
    const end = (times: readonly Micros[], outcome: Write['outcome'], txn?: number) =>
      this.ended.push(...times.map((beganUs) => ({ beganUs, endUs: timeUs, outcome, txn })));
    if (message.type === 'RAW' && to !== LOAD_GENERATOR_ID) {
      if (accepted) this.#rawWrites.push(sentUs);
      else end([sentUs], 'unknown');
    } else if (message.type === 'REPLY' && to === LOAD_GENERATOR_ID && message.commit)
      end(this.#rawWrites.splice(0, 1), 'committed', message.commit.txn);
    else if (notes.some(({ type }) => type === 'volume-opened'))
      end(this.#rawWrites.splice(0), 'unknown');
  }

  #readConnection({ envelope: { message }, timeUs }: AuroraEvent, client: Client): void {
    const before = this.#connections.get(client.id);
    const { current, queue, isApplication } = client;
    const hasWrite = current && (isWrite(current) || (isApplication && queue.some(isWrite)));
    let next = { waitsSinceUs: null, heldUs: null, changedUs: null, ...before, client };
    if (before?.client.current && before.client.current !== current && message.type === 'REPLY') {
      if (!isApplication) this.answerTimes.set(before.client.current.statement, timeUs);
      next = { ...this.#answer(before, message, timeUs, !!hasWrite), waitsSinceUs: null, client };
    }
    const waitsSinceUs = hasWrite ? (next.waitsSinceUs ?? timeUs) : null;
    this.#connections.set(client.id, { ...next, waitsSinceUs });
  }

  /** Ends the connection's write, or returns what its next statement inherits. */
  #answer(before: Connection, reply: QueryReply, endUs: Micros, hasMore: boolean) {
    const { client, waitsSinceUs, changedUs } = before;
    const current = client.current!;
    // A BEGIN commits the transaction that is still open.
    const beganUs = beganUsOf(before) ?? (reply.commit ? client.sinceUs : null);
    const fresh = { heldUs: null, changedUs: null };
    if (beganUs === null) return fresh;
    const { kind } = current.statement;
    const isOwn = isWrite(current) || kind === 'begin' || client.inTransaction;
    const hasFailed = isOwn && reply.problem !== null;
    const isLast = kind === 'commit' || (isWrite(current) && !client.inTransaction);
    if (reply.commit || hasFailed || isLast || !hasMore) {
      this.ended.push({
        beganUs,
        endUs,
        outcome: outcomeOf(client, reply),
        txn: reply.commit?.txn,
      });
      return fresh;
    }
    return {
      heldUs: endUs - beganUs >= this.limitUs ? beganUs : null,
      changedUs: changesRows(current) ? waitsSinceUs : changedUs,
    };
  }

  #readApplication({ envelope: { message }, notes, timeUs }: AuroraEvent, world: World): void {
    if (message.type === 'REPLY' && message.problem === null) this.#readSuccess(message, timeUs);
    this.#application = getActorState(world, APPLICATION_ID).context as Application;
    if (this.#application.config.request === 'read') return;
    for (const note of notes) if (note.type === 'request') this.#readRequest(note, timeUs);
  }

  #readSuccess({ session, commit }: QueryReply, timeUs: Micros): void {
    const { request } =
      this.#application?.connections.find(({ socket }) => socket?.session === session) ?? {};
    if (!request) return;
    this.#endAttempt(request.id, timeUs, commit ? 'committed' : 'answered', commit?.txn);
    this.#requests.delete(request.id);
  }

  /** An attempt that loses its connection has an unknown outcome, even if another follows it. */
  #readRequest({ request: id, state, error }: NoteOf<'request'>, timeUs: Micros): void {
    if (state === 'started') this.#requests.set(id, timeUs);
    else if (error === MYSQL_ERROR.connectionLost) this.#endAttempt(id, timeUs, 'unknown');
    else if (state !== 'retrying')
      this.#endAttempt(id, timeUs, state === 'failed' ? 'failed' : 'answered');
    if (state !== 'started' && state !== 'retrying') this.#requests.delete(id);
  }

  #endAttempt(id: number, endUs: Micros, outcome: Write['outcome'], txn?: number): void {
    const beganUs = this.#requests.get(id);
    if (beganUs !== undefined) this.ended.push({ beganUs, endUs, outcome, txn });
  }
}
