import type { Act } from '../../sim/aurora/intervention.ts';
import type { QueryReply } from '../../sim/aurora/messages/messages.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import type { ActorId } from '../../sim/engine/effect.ts';

export interface OpenTransactionRoute {
  readonly endpoint: ActorId;
  readonly instance: ActorId;
}

const ENDS_TRANSACTION_PATTERN = /^(?:commit|rollback)$|^(?:create|alter|drop|truncate)-/;

export function openTransactionAfterReply(
  open: OpenTransactionRoute | null,
  statement: Statement | undefined,
  reply: QueryReply,
  current: OpenTransactionRoute,
): OpenTransactionRoute | null {
  if (reply.lost || reply.endsTransaction || ENDS_TRANSACTION_PATTERN.test(statement?.kind ?? ''))
    return null;
  return statement?.kind === 'begin' && reply.problem === null ? current : open;
}

interface SqlFailure {
  readonly act: Extract<Act, { readonly op: 'sql' }>;
  /** The replies received so far. The last reply is the failure. */
  readonly replies: readonly QueryReply[];
  readonly from: ActorId;
  readonly before: OpenTransactionRoute | null;
  readonly after: OpenTransactionRoute | null;
}

function failureCause({ act, from, before }: SqlFailure, reply: QueryReply): string {
  const hasMoved = before && before.endpoint !== act.endpoint && before.instance !== from;
  if (reply.lost && hasMoved)
    return `This session began its transaction on ${before.instance}, so the transaction does not exist on ${from}. Start it again.`;
  if (before && reply.lost && reply.refused === 'not-serving')
    return `The connection to ${before.instance} was lost, and the open transaction was rolled back. Start it again.`;
  return reply.problem ?? '';
}

const successText = ({ result }: QueryReply): string =>
  result?.kind === 'rows' ? 'A query succeeded.' : (result?.says ?? '');

/**
 * Explains why a SQL submission failed. For a script, also reports which statement failed, the
 * earlier results, and whether a transaction is still open.
 */
export function describeSqlFailure(failure: SqlFailure): string {
  const { act, replies, after } = failure;
  const [failedNumber, total] = [replies.length, act.statements.length];
  const last = replies.at(-1);
  const cause = last ? failureCause(failure, last) : '';
  if (total === 1) return cause;
  return [
    `Statement ${failedNumber} of ${total}: ${cause}`,
    ...(failedNumber > 1 ? ['Earlier statements:', ...replies.slice(0, -1).map(successText)] : []),
    ...(failedNumber < total ? ['The remaining statements did not run.'] : []),
    ...(after ? ['The transaction is still open: end it with COMMIT or ROLLBACK.'] : []),
  ].join(' ');
}
