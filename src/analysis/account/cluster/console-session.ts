/** Follows the user's SQL on one connection, as an immutable value. */

import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { isInTransactionAfter } from '../../../sim/aurora/client/client-connection.ts';
import type { SqlAct } from '../../../sim/aurora/intervention.ts';
import type { QueryReply } from '../../../sim/aurora/messages/messages.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import type { Position } from '../../../sim/engine/time.ts';
import { followSent, type LastSent, matchReply, nothingSent } from '../../events/reply-matcher.ts';
import { positionOf } from '../../events/step.ts';
import { mayHaveRun } from '../../writes/write-fate.ts';

/** How the statements of one act ended. */
export interface SqlResult {
  readonly at: Position;
  readonly actIndex: number;
  readonly outcome: 'committed' | 'open' | 'rows' | 'done' | 'error' | 'unknown';
  readonly rows: readonly (readonly unknown[])[];
  readonly problem: string | null;
}

export interface ConsoleSession {
  readonly lastSent: LastSent;
  readonly inTransaction: boolean;
  /** The unanswered statements, in order. */
  readonly queue: readonly { readonly actIndex: number; readonly statement: Statement }[];
}

export function submit(
  session: ConsoleSession | undefined,
  act: SqlAct,
  actIndex: number,
): ConsoleSession {
  const known = session ?? { lastSent: nothingSent(act.session), inTransaction: false, queue: [] };
  const added = act.statements.map((statement) => ({ actIndex, statement }));
  return { ...known, queue: [...known.queue, ...added] };
}

function outcomeOf(reply: QueryReply, mayCommit: boolean, isOpen: boolean): SqlResult['outcome'] {
  if (reply.problem !== null) return mayCommit && mayHaveRun(reply) ? 'unknown' : 'error';
  if (reply.commit) return 'committed';
  if (reply.result?.kind === 'rows') return 'rows';
  return isOpen ? 'open' : 'done';
}

/** Applies an event of the session's client. An act ends with its last reply or its first error. */
export function followSession(
  session: ConsoleSession,
  event: AuroraEvent,
): readonly [ConsoleSession, SqlResult | null] {
  const [current, ...later] = session.queue;
  const reply = matchReply(session.lastSent, event);
  const lastSent = followSent(session.lastSent, event);
  if (!reply || !current) return [{ ...session, lastSent }, null];
  const { actIndex, statement } = current;
  const { problem, result } = reply;
  const inTransaction = isInTransactionAfter({ ...session, current }, reply);
  const queue = problem === null ? later : later.filter((each) => each.actIndex !== actIndex);
  const next = { lastSent, inTransaction, queue };
  if (queue[0]?.actIndex === actIndex) return [next, null];
  const mayCommit = session.inTransaction
    ? statement.kind === 'commit'
    : statement.kind !== 'select';
  const outcome = outcomeOf(reply, mayCommit, inTransaction);
  const rows = result?.kind === 'rows' ? result.rows : [];
  return [next, { at: positionOf(event), actIndex, outcome, rows, problem }];
}
