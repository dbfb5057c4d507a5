import type { SessionId } from '../../database/ids.ts';
import type { QueryResult } from '../../database/statements/statement.ts';
import type { ActorId, Effect } from '../../engine/effect.ts';
import { replyWithError, replyWithResult } from '../messages/reply.ts';
import { note } from './note.ts';

/** Logs that a statement has failed on an instance, and sends the error to its client. */
export const failureEffects = (
  { id: instance }: { readonly id: ActorId },
  session: SessionId,
  problem: string,
  reply: (session: SessionId, problem: string) => Effect = replyWithError,
): readonly Effect[] => [
  note({ type: 'statement-failed', instance, session, problem }),
  reply(session, problem),
];

/** Logs that a statement that wrote nothing has succeeded, and sends the result to its client. */
export const resultEffects = (
  { id: instance }: { readonly id: ActorId },
  session: SessionId,
  result: QueryResult,
): readonly Effect[] => [
  note({
    type: 'replied',
    instance,
    session,
    rows: result.kind === 'rows' ? result.rows.length : 0,
  }),
  replyWithResult(session, result),
];
