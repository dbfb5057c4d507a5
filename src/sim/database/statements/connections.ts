import { mapped } from '../../engine/containers/arrays.ts';
import type { ActorId } from '../../engine/effect.ts';
import type { SessionId } from '../ids.ts';
import { printStatement } from './print-statement.ts';
import type { Statement } from './statement.ts';

/**
 * Session IDs 1–99 belong to the built-in workload. IDs from 101 up belong to the user's SQL
 * console, and those above a million to the application's connection pools.
 */
export const FIRST_CONSOLE_SESSION = 101;
export const FIRST_POOL_SESSION = 1_000_001;

/**
 * The workload's spare connections, for the reads that would wait behind a stalled statement at the
 * writer. Its ordinary connections are numbered from 1 to at most 64.
 */
export const REPLICA_READ_SESSION = 98;
export const WRITER_READ_SESSION = 99;

/** The actor that owns all pool sessions. It exists if the scenario has an `application`. */
export const APPLICATION_ID = 'application';

export const isConsoleSession = (session: SessionId): boolean =>
  session >= FIRST_CONSOLE_SESSION && session < FIRST_POOL_SESSION;

export function clientOfSession(session: SessionId): ActorId {
  if (session < FIRST_CONSOLE_SESSION) return `app${session}`;
  return isConsoleSession(session) ? `you${session - FIRST_CONSOLE_SESSION + 1}` : APPLICATION_ID;
}

/** True if the client is the application or belongs to the built-in workload, not the SQL console. */
export const isApplicationClient = (client: ActorId): boolean => client.startsWith('app');

/** Returns the session of a client actor. This is the inverse of `clientOfSession`. */
export function sessionOfClient(client: ActorId): SessionId {
  const number = Number(client.slice(3));
  return isApplicationClient(client) ? number : FIRST_CONSOLE_SESSION - 1 + number;
}

/** An application client with this many queued statements drops new work instead of queueing it. */
export const MAX_QUEUED_STATEMENTS = 64;

/** A statement waiting to be sent, with its SQL text for display. */
export interface QueuedStatement {
  readonly statement: Statement;
  readonly text: string;
  /**
   * Identifies the statements that were submitted together. If one fails, the rest of the batch is
   * not sent.
   */
  readonly batch: number;
}

/**
 * Builds the queue entries for statements submitted together. A single statement keeps the `text`
 * that the user typed, if any. Otherwise the SQL is generated from each statement.
 */
export const toStatementBatch = (
  statements: readonly Statement[],
  text: string,
  batch: number,
): readonly QueuedStatement[] =>
  mapped(statements, (statement) => ({
    statement,
    text: statements.length === 1 && text !== '' ? text : printStatement(statement),
    batch,
  }));

/**
 * Returns the ROLLBACK that an application client sends after a statement in its transaction fails.
 */
export const queuedRollback = (batch: number): QueuedStatement => ({
  statement: { kind: 'rollback' },
  text: 'ROLLBACK',
  batch,
});

/** A statement fails if the client cannot find a writer within this time (protocol choice). */
export const CONNECT_TIMEOUT_US = 60_000_000;
