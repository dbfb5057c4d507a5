/** Matches a transcript's replies with its statements, to find those that had no effect. */
import { dropStatement, type Part, sqlOf } from '../script-parts.ts';

/** The line with which a client reports the outcome of one statement. */
export interface Reply {
  readonly line: string;
  readonly isError: boolean;
}

export interface ScannedStatement {
  /** The statement's range of indexes in the scanner's parts. */
  readonly from: number;
  readonly to: number;
  /** True if the statement has no prompt, and follows prose or rows that may only quote it. */
  readonly mayBeQuoted: boolean;
}

interface SentStatement extends ScannedStatement {
  /** The plain SQL, from the end of the previous statement of the exchange. */
  readonly sql: string;
}

/** The statements after one prompt, and the replies that follow them. */
export interface Exchange<Statement> {
  readonly statements: Statement[];
  readonly replies: Reply[];
}

/** A statement that must not run, and the SQL that has the effect that it had in the transcript. */
interface Omission {
  readonly reason: string;
  readonly replacement: string;
}

const WRITE = /^\s*(?:insert|replace|update|delete|create|alter|drop|truncate)\b/i;
const DESTRUCTIVE = /^\s*(?:update|delete|drop|truncate)\b/i;
const DEFINITION = /^\s*(?:create|alter|drop|truncate|rename)\b/i;
const DEADLOCK = /^ERROR:? 1213\b/;
/** MySQL commits before it executes a definition, unless it cannot parse it. */
const EXECUTION_ERROR = /^ERROR:? (?!1064)\d/;
/** After this error, the mysql client reconnects and sends the statement again. */
const CONNECTION_LOST = /^ERROR 20(?:06|13)\b/;
/** Matches the start of a transaction, which it captures, or its end. */
const TRANSACTION_BOUNDARY =
  /^\s*(?:(begin|start|set\b.*\bautocommit)|commit|rollback(?!\s+to))\b/i;

const omit = (reason: string, replacement = ''): Omission => ({ reason, replacement });

function findFailure(
  sql: string,
  reply: Reply | undefined,
  isInTransaction: boolean,
): Omission | null {
  if (!reply) return null;
  // PostgreSQL refuses to commit a transaction in which a statement has failed.
  if (reply.line === 'ROLLBACK' && /^\s*(?:commit|end)\b/i.test(sql))
    return omit('the transcript answers it with ROLLBACK', 'ROLLBACK;');
  if (!reply.isError) return null;
  if (DEADLOCK.test(reply.line))
    return omit('a deadlock rolled back its transaction in the transcript', 'ROLLBACK;');
  const commits = isInTransaction && DEFINITION.test(sql) && EXECUTION_ERROR.test(reply.line);
  return omit('it failed in the transcript', commits ? 'COMMIT;' : '');
}

/** Returns each statement's reply. An abridged transcript shows only the last ones. */
function alignReplies({ statements, replies }: Exchange<SentStatement>) {
  const final = replies.filter(
    ({ line }, i) => !CONNECTION_LOST.test(line) || i === replies.length - 1,
  );
  const missing = Math.max(0, statements.length - final.length);
  return statements.map((_, i) => final[i - missing]);
}

/** If an error has too few replies around it, returns the statements that it may belong to. */
function findSuspects(
  { statements }: Exchange<SentStatement>,
  replies: readonly (Reply | undefined)[],
) {
  const at = replies.findIndex((reply) => reply?.isError);
  const [error, sql = ''] = [replies[at], statements[at]?.sql];
  if (!error || replies[0] || !statements.slice(0, at).some((each) => WRITE.test(each.sql)))
    return null;
  const isLikely = /^\s*\n/.test(sql) && WRITE.test(sql) && !/ at line \d+:/.test(error.line);
  return { error, statements: new Set(statements.slice(isLikely ? at : 0, at + 1)) };
}

/** Returns the statements that had no effect in the transcript, or that may have had none. */
function findOmissions(exchanges: readonly Exchange<SentStatement>[]) {
  const omissions = new Map<SentStatement, Omission>();
  let isInTransaction = false;
  for (const exchange of exchanges) {
    const replies = alignReplies(exchange);
    const suspects = findSuspects(exchange, replies);
    const decide = (statement: SentStatement, reply: Reply | undefined): Omission | null => {
      const { sql, mayBeQuoted } = statement;
      if (suspects?.statements.has(statement)) {
        const failure = findFailure(sql, suspects.error, isInTransaction);
        return omit('it may have failed in the transcript', failure?.replacement);
      }
      if (!reply && mayBeQuoted && DESTRUCTIVE.test(sql))
        return omit('it has no prompt and no reply');
      return findFailure(sql, reply, isInTransaction);
    };
    for (const [i, statement] of exchange.statements.entries()) {
      const omission = decide(statement, replies[i]);
      if (omission) omissions.set(statement, omission);
      const boundary = TRANSACTION_BOUNDARY.exec(omission?.replacement ?? statement.sql);
      if (boundary) isInTransaction = boundary[1] !== undefined;
    }
  }
  return omissions;
}

/** Drops from `parts` the statements that had no effect in a transcript. */
export function dropIneffective(
  parts: Part[],
  exchanges: readonly Exchange<ScannedStatement>[],
  hasPrompt: boolean,
): void {
  const sent = exchanges.map(({ statements, replies }) => ({
    replies,
    statements: statements.map((each, i) => ({
      ...each,
      sql: sqlOf(parts.slice(statements[i - 1]?.to ?? each.from, each.to)),
      mayBeQuoted: each.mayBeQuoted && hasPrompt,
    })),
  }));
  for (const [statement, { reason, replacement }] of findOmissions(sent))
    dropStatement(parts, statement, reason, replacement);
}
