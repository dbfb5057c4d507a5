import type { SessionId } from '../../database/ids.ts';
import {
  isApplicationClient,
  type QueuedStatement,
  sessionOfClient,
} from '../../database/statements/connections.ts';
import { EMPTY } from '../../engine/containers/arrays.ts';
import type { ActorId, Delivery, Message, Rule } from '../../engine/effect.ts';
import type { Mutable } from '../../engine/mutable.ts';
import type { Micros } from '../../engine/time.ts';
import type { QueryReply } from '../messages/messages.ts';
import type { EngineVersion } from '../settings/engine-version.ts';
import { INITIAL_WRITER_ID } from '../volume/topology.ts';

export interface PendingStatement extends QueuedStatement {
  /** An instance ID, or the cluster endpoint. */
  readonly endpoint: ActorId;
}

/** The client side of a connection. It sends one statement at a time and waits for the reply. */
export interface Client {
  readonly id: ActorId;
  readonly session: SessionId;
  readonly isApplication: boolean;
  readonly engine: EngineVersion;
  /** The instance that the most recent statement was sent to. */
  readonly endpoint: ActorId;
  /** The instance that receives the statements for the cluster endpoint. */
  readonly writer: ActorId;
  /** The latest address of the cluster endpoint. An open connection stays with `writer`. */
  readonly resolved: ActorId;
  /** True if the most recent statement was addressed to the cluster endpoint. */
  readonly usedClusterEndpoint: boolean;
  /** The instance that the client believes it is connected to, or null if there is none. */
  readonly connectedTo: ActorId | null;
  /** True if the client believes that a transaction is open. */
  readonly inTransaction: boolean;
  /** Instances that have not yet replied to a statement that the client abandoned. */
  readonly unresponsive: readonly ActorId[];
  readonly hasReadTimer: boolean;
  readonly queue: readonly PendingStatement[];
  readonly current: PendingStatement | null;
  readonly sinceUs: Micros | null;
  readonly batchCount: number;
  /** The number of times that the current statement has been refused. */
  readonly retries: number;
  /**
   * True while the timer that checks for an overdue reply is armed. Its interval is
   * `replyTimeoutUs`.
   */
  readonly hasReplyTimer: boolean;
  readonly replyTimeoutUs: Micros;
}

export type ClientRule<M extends Message = Message> = Rule<Client, Delivery<M>>;

export type ClientInput = Pick<Client, 'id' | 'engine' | 'replyTimeoutUs'>;

export const newClient = ({ id, engine, replyTimeoutUs }: ClientInput): Client => ({
  id,
  session: sessionOfClient(id),
  isApplication: isApplicationClient(id),
  engine,
  endpoint: INITIAL_WRITER_ID,
  writer: INITIAL_WRITER_ID,
  resolved: INITIAL_WRITER_ID,
  usedClusterEndpoint: false,
  connectedTo: null,
  inTransaction: false,
  unresponsive: [],
  hasReadTimer: false,
  queue: EMPTY,
  current: null,
  sinceUs: null,
  batchCount: 0,
  retries: 0,
  hasReplyTimer: false,
  replyTimeoutUs,
});

/**
 * Returns a shallow copy. The fields are listed because an object spread is about 20 times slower
 * in V8.
 */
export const cloneClient = (client: Client): Mutable<Client> => ({
  id: client.id,
  session: client.session,
  isApplication: client.isApplication,
  engine: client.engine,
  endpoint: client.endpoint,
  writer: client.writer,
  resolved: client.resolved,
  usedClusterEndpoint: client.usedClusterEndpoint,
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

/** The subset of client state needed to interpret a reply. */
export interface ClientStatementState<Part extends keyof PendingStatement>
  extends Pick<Client, 'inTransaction'> {
  readonly current: Pick<PendingStatement, Part> | null;
}

/** True if a transaction is open after the reply. Losing the connection ends the transaction. */
export function isInTransactionAfter(
  { current, inTransaction }: ClientStatementState<'statement'>,
  reply: QueryReply,
): boolean {
  if (reply.lost || reply.endsTransaction) return false;
  if (current === null || reply.problem !== null) return inTransaction;
  const { kind } = current.statement;
  return kind === 'begin' || (inTransaction && kind !== 'commit' && kind !== 'rollback');
}
