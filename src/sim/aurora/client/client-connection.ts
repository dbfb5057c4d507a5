import type { SessionId } from '../../database/ids.ts';
import type { QueuedStatement } from '../../database/statements/connections.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import type { QueryReply } from '../messages/messages.ts';
import type { EngineVersion } from '../settings/engine-version.ts';
import { INITIAL_WRITER_ID } from '../volume/topology.ts';

/** One statement to send, and to whom. */
export interface PendingStatement extends QueuedStatement {
  /** An instance, or the cluster's endpoint. */
  readonly endpoint: ActorId;
}

/** The client's end of one connection: sends one statement at a time and waits for its answer. */
export interface Client {
  readonly id: ActorId;
  readonly session: SessionId;
  readonly isApplication: boolean;
  readonly engine: EngineVersion;
  /** The instance that the present or the last statement went to. */
  readonly endpoint: ActorId;
  /** Where the cluster endpoint led when it was last looked up. */
  readonly writer: ActorId;
  /** The instance that the connection is open to, as far as the client knows. */
  readonly connectedTo: ActorId | null;
  /** Whether a transaction is open, as far as the client knows. */
  readonly inTransaction: boolean;
  /** Instances that still owe the reply to a statement that the client gave up. */
  readonly unresponsive: readonly ActorId[];
  readonly hasReadTimer: boolean;
  readonly queue: readonly PendingStatement[];
  readonly current: PendingStatement | null;
  readonly sinceUs: Micros | null;
  readonly batchCount: number;
  /** How often the present statement was refused. */
  readonly retries: number;
  /** Whether a look at a missing answer is due, and after how long. */
  readonly hasReplyTimer: boolean;
  readonly replyTimeoutUs: Micros;
}

export interface ClientInput {
  readonly id: ActorId;
  readonly session: SessionId;
  readonly isApplication: boolean;
  readonly engine: EngineVersion;
  readonly replyTimeoutUs: Micros;
}

/** A connection that has not been used yet: it takes the first writer for the writer. */
export const newClient = ({
  id,
  session,
  isApplication,
  engine,
  replyTimeoutUs,
}: ClientInput): Client => ({
  id,
  session,
  isApplication,
  engine,
  endpoint: INITIAL_WRITER_ID,
  writer: INITIAL_WRITER_ID,
  connectedTo: null,
  inTransaction: false,
  unresponsive: [],
  hasReadTimer: false,
  queue: [],
  current: null,
  sinceUs: null,
  batchCount: 0,
  retries: 0,
  hasReplyTimer: false,
  replyTimeoutUs,
});

/** Written out: a spread costs V8 twenty times as much. */
export const cloneClient = (client: Client): Mutable<Client> => ({
  id: client.id,
  session: client.session,
  isApplication: client.isApplication,
  engine: client.engine,
  endpoint: client.endpoint,
  writer: client.writer,
  connectedTo: client.connectedTo,
  inTransaction: client.inTransaction,
  unresponsive: client.unresponsive,
  hasReadTimer: client.hasReadTimer,
  queue: client.queue,
  current: client.current,
  sinceUs: client.sinceUs,
  batchCount: client.batchCount,
  retries: client.retries,
  hasReplyTimer: client.hasReplyTimer,
  replyTimeoutUs: client.replyTimeoutUs,
});

/** As much of a client as tells what an answer means to it. */
export interface ClientStatementState<Part extends keyof PendingStatement>
  extends Pick<Client, 'inTransaction'> {
  readonly current: Pick<PendingStatement, Part> | null;
}

/** Whether a transaction is open after an answer: a lost connection takes it with it. */
export function isInTransactionAfter(
  { current, inTransaction }: ClientStatementState<'statement'>,
  reply: QueryReply,
): boolean {
  if (reply.lost || reply.endsTransaction) return false;
  if (current === null || reply.problem !== null) return inTransaction;
  const { kind } = current.statement;
  return kind === 'begin' || (inTransaction && kind !== 'commit' && kind !== 'rollback');
}
