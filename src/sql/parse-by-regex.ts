import { rejectSql, rejectUnsupported } from '../sim/database/refusal.ts';
import type { Statement } from '../sim/database/statements/statement.ts';
import type { TableName } from '../sim/database/statements/table.ts';
import { parseAlterSystem } from './parse-alter-system.ts';
import { parseIdentifier, parseLiteral } from './parse-primitives.ts';
import { parseSetStatement } from './parse-set.ts';

const NAME = '(`[^`]+`|[\\w$]+)';
const TABLE = `(?:${NAME}\\.)?${NAME}`;
const QUOTED = String.raw`('(?:[^'\\]|\\.|'')*'|"[^"]*")`;
const LIKE = `(?: like ${QUOTED})?`;
const FROM = `(?:(?: from| in) ${NAME})?`;

type CaptureGroups = readonly (string | undefined)[];

/**
 * Patterns for simple statements that the parser library does not support, each with a function
 * that builds the `Statement`.
 */
const STATEMENT_PATTERNS: readonly (readonly [
  pattern: string,
  read: (match: CaptureGroups) => Statement,
])[] = [
  [
    '(commit|rollback)(?= )(?: work)?(?: and no chain)?(?: no release)?',
    ([verb]) => ({ kind: verb?.toLowerCase() === 'commit' ? 'commit' : 'rollback' }),
  ],
  ['set (.+)', ([rest = '']) => parseSetStatement(rest)],
  ['alter system ?(.*)', ([rest = '']) => parseAlterSystem(rest)],
  [
    `show(?: (global)| session| local)? variables(?:(?: like| where variable_name(?: like| ?=)) ?${QUOTED})?`,
    ([global, like]) => ({
      kind: 'system',
      does: 'show-variables',
      like: parseLikePattern(like).like ?? '%',
      ...(global ? { global: true } : {}),
    }),
  ],
  ['show volume status', () => ({ kind: 'system', does: 'show-volume-status' })],
  [
    'show(?: full)? processlist',
    () => ({
      kind: 'system',
      does: 'query',
      query: { from: [{ table: 'processlist' }], columns: [{ all: true }] },
    }),
  ],
  [
    String.raw`call mysql\.rds_kill ?\( ?(\d{1,15}) ?\)|kill(?: connection)? (\d{1,15})`,
    ([called, killed]) => ({ kind: 'system', does: 'kill', connection: Number(called ?? killed) }),
  ],
  [`savepoint ${NAME}`, ([name]) => ({ kind: 'savepoint', name: unquoteIdentifier(name) })],
  [
    `rollback(?: work)? to(?: savepoint)? ${NAME}`,
    ([name]) => ({ kind: 'rollback-to', name: unquoteIdentifier(name) }),
  ],
  [
    `release savepoint ${NAME}`,
    ([name]) => ({ kind: 'release-savepoint', name: unquoteIdentifier(name) }),
  ],
  [
    'start transaction ((?:with consistent snapshot|read only|read write)(?: ?, ?(?:with consistent snapshot|read only|read write))*)',
    ([modes = '']) => parseTransactionModes(modes),
  ],
  [
    `(?:describe|desc|explain|show (?:columns|fields) (?:from|in)) ${TABLE}`,
    ([database, table]) => ({ kind: 'describe', table: tableName(database, table) }),
  ],
  [
    `show (?:columns|fields) (?:from|in) ${NAME} (?:from|in) ${NAME}`,
    ([table, database]) => ({ kind: 'describe', table: tableName(database, table) }),
  ],
  [
    `show tables${FROM}${LIKE}`,
    ([database, like]) => ({
      kind: 'show-tables',
      ...(database === undefined ? {} : { database: unquoteIdentifier(database) }),
      ...parseLikePattern(like),
    }),
  ],
  [
    `show (?:databases|schemas)${LIKE}`,
    ([like]) => ({ kind: 'show-databases', ...parseLikePattern(like) }),
  ],
  [
    `drop (?:database|schema)( if exists)? ${NAME}`,
    ([ifThere, name]) => ({
      kind: 'drop-database',
      name: unquoteIdentifier(name),
      ifThere: ifThere !== undefined,
    }),
  ],
];

const REGEX_PARSERS = STATEMENT_PATTERNS.map(([pattern, parse]) => ({
  regex: new RegExp(`^(?:${pattern})$`, 'is'),
  parse,
}));

function parseTransactionModes(modes: string): Statement {
  if (/only/i.test(modes) && /write/i.test(modes))
    return rejectSql('A transaction cannot be both READ ONLY and READ WRITE.');
  return {
    kind: 'begin',
    ...(/only/i.test(modes) ? { readOnly: true } : {}),
    ...(/snapshot/i.test(modes) ? { snapshot: true } : {}),
  };
}

const tableName = (database: string | undefined, table: string | undefined): TableName => ({
  database: database === undefined ? null : unquoteIdentifier(database),
  table: unquoteIdentifier(table),
});

const unquoteIdentifier = (word: string | undefined): string =>
  parseIdentifier(word?.replace(/^`|`$/g, ''), 'table, database or savepoint');

function parseLikePattern(quoted: string | undefined): { readonly like?: string } {
  if (quoted === undefined) return {};
  const value = quoted.slice(1, -1);
  return { like: String(parseLiteral({ type: 'single_quote_string', value })) };
}

/**
 * Patterns for the start of MySQL statements that Redoscope does not support, each with a
 * suggestion for the user.
 */
const UNSUPPORTED_STATEMENTS: readonly (readonly [
  pattern: string,
  instead: string,
  name?: string,
])[] = [
  ['show full (?:tables|columns|fields)', 'leave FULL out'],
  [
    `show (?:columns|fields) .* (?:like|where)|(?:describe|desc) (?!select )${TABLE} (?:${NAME}|${QUOTED})$`,
    'describe the whole table',
    'Describing only some columns',
  ],
  [
    'show(?: \\w+)? (?:tables|databases|schemas|variables)(?: .*)? where',
    'use LIKE',
    'SHOW … WHERE',
  ],
  ['truncate [^,]*,', 'truncate one table at a time', 'TRUNCATE with several tables'],
  ['alter (?!table\\b)\\w+', 'the only supported ALTER is ALTER TABLE … ADD COLUMN'],
  ['rename table', 'create a new table and insert the rows into it'],
  ['create(?: or replace)? view', 'run the SELECT directly'],
  ['create(?: definer ?= ?\\S+)? trigger', 'put the trigger’s statements in your transaction'],
  ['create (?:procedure|function|event)', 'run its statements directly'],
  [
    'call mysql\\.\\w+',
    'the only simulated RDS procedure is mysql.rds_kill(id), with a number as the ID',
  ],
  ['kill query', 'end the whole connection with CALL mysql.rds_kill(id)'],
  ['call', 'run the procedure’s statements directly'],
  ['create (?:user|role)|grant|revoke', 'users and privileges are not simulated'],
  ['lock tables?', 'only row locks are simulated'],
  ['(?:commit|rollback)(?: work)? and chain', 'end the transaction, then run BEGIN'],
  ['(?:commit|rollback)(?: work)? release', 'leave RELEASE out'],
  [
    'show (?:all )?(?:replica|slave)s? status',
    'it is empty on an Aurora replica, which reads no binlog. For replica lag, select from information_schema.replica_host_status',
  ],
  [
    'show (?:replicas|slave hosts)',
    'it lists no Aurora replica, because those read no binlog. To list them, select from information_schema.replica_host_status',
  ],
  ['show (?:index|indexes|keys)', 'use SHOW CREATE TABLE, which lists the keys'],
  [
    'show (?!create table|tables|columns|fields|databases|schemas)(?:(?:global|session|full|engine|create|table|replica|slave|master|binary) )?\\w+',
    'use SHOW TABLES, DATABASES, COLUMNS, CREATE TABLE, VARIABLES LIKE, PROCESSLIST, or VOLUME STATUS',
  ],
  ['load data', 'use INSERT'],
  ['prepare|execute|deallocate', 'run the statement directly'],
];

const UNSUPPORTED_MATCHERS = UNSUPPORTED_STATEMENTS.map(([pattern, suggestion, name]) => ({
  prefix: new RegExp(`^(?:${pattern})(?!(?<=\\w)\\w)`, 'i'),
  name,
  suggestion,
}));

/** True if `parseByRegex` parses or rejects this statement, so the parser library is not needed. */
export const isHandledByRegex = (sql: string): boolean =>
  REGEX_PARSERS.some((parser) => parser.regex.test(sql)) ||
  UNSUPPORTED_MATCHERS.some(({ prefix }) => prefix.test(sql));

export function parseByRegex(sql: string): Statement {
  for (const parser of REGEX_PARSERS) {
    const match = parser.regex.exec(sql);
    if (match !== null) return parser.parse(match.slice(1));
  }
  const matcher = UNSUPPORTED_MATCHERS.find(({ prefix }) => prefix.test(sql));
  const keyword = matcher?.name ?? matcher?.prefix.exec(sql)?.[0].toUpperCase() ?? 'This statement';
  return rejectUnsupported(keyword, matcher?.suggestion ?? 'leave it out');
}
