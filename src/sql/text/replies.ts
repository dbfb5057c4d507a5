/** Matches a transcript's replies with its statements, to find those that had no effect. */
import { isInTransactionAfter, joinPieces } from './prose.ts';
import { replaceWithSpaces } from './split-sql.ts';
import { type Accepts, type Doubt, quoteStatement, type SqlReading } from './sql-reading.ts';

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
  readonly doubts: readonly Doubt[];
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
  /** Absent if the user chose to skip the statement. */
  readonly message?: string;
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

function findOmission(
  sql: string,
  reply: Reply | undefined,
  isInTransaction: boolean,
): Omission | null {
  const omit = (reason: string, replacement = ''): Omission => ({
    message: `Skipped ${quoteStatement(sql)}, because ${reason}.`,
    replacement,
  });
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

/** Returns the statements that must not run, and those on which the user has to decide. */
function findOmissions(exchanges: readonly Exchange<SentStatement>[], accepts: Accepts) {
  const omissions = new Map<SentStatement, Omission>();
  const [doubts, dashes]: [Doubt[], Doubt[]] = [[], []];
  let isInTransaction = false;
  const ask = (sql: string, reason: string, error?: Reply): Omission | null => {
    const id = `reply ${doubts.length}`;
    doubts.push({ id, sql: sql.replace(/^[\s;]+/, ''), reason });
    return accepts(id)
      ? null
      : { replacement: findOmission(sql, error, isInTransaction)?.replacement ?? '' };
  };
  for (const exchange of exchanges) {
    const replies = alignReplies(exchange);
    const suspects = findSuspects(exchange, replies);
    const decide = (statement: SentStatement, reply: Reply | undefined): Omission | null => {
      const { sql, mayBeQuoted } = statement;
      if (suspects?.statements.has(statement))
        return ask(
          sql,
          `It may have failed with ${quoteStatement(suspects.error.line)}.`,
          suspects.error,
        );
      if (!reply && mayBeQuoted && DESTRUCTIVE.test(sql))
        return ask(sql, 'It has no prompt and no reply.');
      return findOmission(sql, reply, isInTransaction);
    };
    for (const [i, statement] of exchange.statements.entries()) {
      const omission = decide(statement, replies[i]);
      if (omission) omissions.set(statement, omission);
      else dashes.push(...statement.doubts);
      const sql = omission?.replacement ?? statement.sql;
      isInTransaction = isInTransactionAfter(sql, isInTransaction);
    }
  }
  return { omissions, doubts: [...doubts, ...dashes] };
}

interface ScannedTranscript {
  readonly parts: string[];
  readonly exchanges: readonly Exchange<ScannedStatement>[];
  /** Each line of prose, with its index in `parts`. */
  readonly prose: readonly { readonly at: number; readonly text: string }[];
  readonly hasPrompt: boolean;
}

/** Leaves out the statements that had no effect in a transcript, and returns the rest. */
export function omitIneffective(
  { parts, exchanges, prose, hasPrompt }: ScannedTranscript,
  accepts: Accepts,
): SqlReading {
  const sent = exchanges.map(({ statements, replies }) => ({
    replies,
    statements: statements.map((each, i) => ({
      ...each,
      sql: parts.slice(statements[i - 1]?.to ?? each.from, each.to).join(''),
      mayBeQuoted: each.mayBeQuoted && hasPrompt,
    })),
  }));
  const { omissions, doubts } = findOmissions(sent, accepts);
  for (const [{ from, to }, { replacement }] of omissions) {
    for (let i = from; i < to; i++) parts[i] = replaceWithSpaces(parts[i] ?? '');
    parts[from] = replacement + parts[from];
  }
  const codeBefore = (i: number) => ({
    text: parts.slice(prose[i - 1]?.at, prose[i]?.at).join(''),
  });
  const pieces = prose.flatMap(({ text }, i) => [codeBefore(i), { text, isProse: true }]);
  const rest = joinPieces([...pieces, codeBefore(prose.length)], accepts, 'transcript');
  const failed = [...omissions.values()].flatMap(({ message }) => message ?? []);
  return {
    sql: rest.sql,
    skipped: [...rest.skipped, ...failed],
    doubts: [...doubts, ...rest.doubts],
  };
}
