import { maskQuotes } from './split-sql.ts';

const [SQL_SERVER, POSTGRES, ORACLE, SQLITE] = ['SQL Server', 'PostgreSQL', 'Oracle', 'SQLite'];

/**
 * Syntax from other databases that MySQL does not support. Each entry has a pattern, the feature's
 * name, the database it comes from, and the MySQL alternative.
 */
const OTHER_DIALECT_SYNTAX: readonly (readonly [
  RegExp,
  name: string,
  system: string,
  suggestion: string,
])[] = [
  [/\bselect\s+(?:distinct\s+)?top\s*\(?\s*\d/i, 'TOP', SQL_SERVER, 'write LIMIT at the end'],
  [
    /\bidentity\s*\(|int\w*\s+(?:not null\s+)?identity\b/i,
    'IDENTITY',
    SQL_SERVER,
    'write AUTO_INCREMENT',
  ],
  [
    /\bgenerated\s+(?:always|by\s+default)\s+as\s+identity\b/i,
    'AS IDENTITY',
    POSTGRES,
    'write AUTO_INCREMENT',
  ],
  [/\[[a-z_][\w ]*\]/i, 'A name in square brackets', SQL_SERVER, 'use backticks'],
  [/\bgetdate\s*\(/i, 'GETDATE()', SQL_SERVER, 'write NOW()'],
  [/^\s*go\s*$/im, 'GO', SQL_SERVER, 'write a semicolon'],
  [/\bbegin\s+tran(?:saction)?\b/i, 'BEGIN TRANSACTION', SQL_SERVER, 'use a plain BEGIN'],
  [
    /\b(?:insert|update|delete)\b[^;]*\sreturning\s/i,
    'RETURNING',
    POSTGRES,
    'select the row afterward, or use LAST_INSERT_ID()',
  ],
  [
    /::\s*[a-z]/i,
    'A cast with ::',
    POSTGRES,
    'leave it out, because values are converted to the column’s type',
  ],
  [
    /\bon\s+conflict\b/i,
    'ON CONFLICT',
    POSTGRES,
    'write ON DUPLICATE KEY UPDATE, or INSERT IGNORE',
  ],
  [/\silike\s/i, 'ILIKE', POSTGRES, 'write LIKE, which is case-insensitive'],
  [/\b(?:big|small)serial\b/i, 'BIGSERIAL or SMALLSERIAL', POSTGRES, 'write BIGINT AUTO_INCREMENT'],
  [/^\s*\\(?:d|l)\w*/m, 'A backslash command', POSTGRES, 'write SHOW TABLES, or DESCRIBE'],
  [
    /\bnulls\s+(?:first|last)\b/i,
    'NULLS FIRST or LAST',
    POSTGRES,
    'leave it out (NULL sorts lowest)',
  ],
  [
    /\baurora_replica_status\b/i,
    'aurora_replica_status()',
    POSTGRES,
    'select from information_schema.replica_host_status',
  ],
  [/\baurora_inject_\w+/i, 'That function', POSTGRES, 'write ALTER SYSTEM CRASH or SIMULATE'],
  [/\bfetch\s+(?:first|next)\b/i, 'FETCH FIRST', ORACLE, 'write LIMIT'],
  [/\bvarchar2\b|\snumber\s*\(/i, 'That type', ORACLE, 'write VARCHAR(n) or DECIMAL(n)'],
  [/\bautoincrement\b/i, 'AUTOINCREMENT', SQLITE, 'write AUTO_INCREMENT'],
  [/\binsert\s+or\s+\w/i, 'INSERT OR …', SQLITE, 'write REPLACE, or INSERT IGNORE'],
  [
    /(?:^|;)\s*(?:pragma\s|\.(?:tables|schema)\b)/i,
    'That command',
    SQLITE,
    'write SHOW TABLES, or DESCRIBE',
  ],
];

/**
 * Returns a hint if the text, which failed to parse, uses another database's syntax. Returns null
 * otherwise.
 */
export function findOtherDialectHint(text: string): string | null {
  const mask = maskQuotes(text);
  const [, name, system, suggestion] =
    OTHER_DIALECT_SYNTAX.find(([pattern]) => pattern.test(mask)) ?? [];
  return name ? `${name} is ${system} syntax, not MySQL: ${suggestion}.` : null;
}
