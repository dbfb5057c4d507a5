import { maskQuotes, splitStatements } from './split-sql.ts';

// The patterns apply to a statement whose quoted text is masked with backticks.
const NAME = '[\\w$`.*]+';
const TABLE = `${NAME}(?: (?:as )?${NAME})?`;
/** Matches a keyword, but not a name that contains it or follows a table's name. */
const keyword = (pattern: string): string => `(?<![\\w$.@])(?:${pattern})(?![\\w$.])`;

const ONE_TABLE = 'read or write one table at a time';

interface Feature {
  readonly pattern: string;
  /** The feature's name. By default, it is the text that the pattern matches. */
  readonly name?: string;
  readonly suggestion: string;
  /** True if a query of `information_schema` can use the feature. */
  readonly worksOnSystemTables?: true;
  /** True if the parser library accepts the feature as something else, so parsing succeeds. */
  readonly isMisread?: true;
}

/** The features that are out of scope. If a statement has several, the first is reported. */
const FEATURES: readonly Feature[] = [
  {
    pattern: `(?:^|\\( ?)with (?:recursive )?${NAME} ?(?:as\\b|\\()`,
    name: 'WITH',
    suggestion: 'write the query without it',
  },
  {
    pattern: `^(?:insert|replace) (?:(?!\\b(?:values?|set)\\b).)*${keyword('select')}`,
    name: 'INSERT … SELECT',
    suggestion: 'use VALUES',
  },
  {
    pattern: `^(?:insert|replace) .*(?<!into) table ${NAME}$`,
    name: 'INSERT … TABLE',
    suggestion: 'use VALUES',
  },
  {
    pattern: `${keyword('union|except|intersect')}(?= ?\\(| (?:all|distinct|select|table|values)\\b)`,
    suggestion: 'run two statements',
  },
  {
    pattern: `${keyword('(?<!select )straight_join|join')}|(?:${keyword('from|using')}|^(?:explain )?(?:update|delete)) ?(?:\\([ (]*${TABLE}[ )]*|(?<= )${TABLE} ?), ?(?!where\\b)[\\w$\`(]`,
    name: 'JOIN',
    suggestion: ONE_TABLE,
    worksOnSystemTables: true,
  },
  { pattern: `^delete from ${TABLE} using\\b`, name: 'DELETE … USING', suggestion: ONE_TABLE },
  {
    pattern: '(?<!^[ (]*)\\( ?(?:select\\b|table |values row\\b)',
    name: 'A subquery',
    suggestion: 'run it first, and use its result as a literal value',
    worksOnSystemTables: true,
  },
  { pattern: keyword('group by'), suggestion: 'select the rows and count them yourself' },
  {
    pattern: keyword('having'),
    suggestion: 'filter rows with WHERE, and compare a total yourself',
  },
  {
    pattern: `\\) ?over\\b| window ${NAME} as\\b`,
    name: 'A window function (OVER)',
    suggestion: 'select the rows and compute it yourself',
  },
  {
    pattern: '\\|\\|',
    name: 'The operator ||',
    suggestion: 'in MySQL it means OR, not concatenation, so write OR',
  },
  {
    pattern: keyword('xor'),
    name: 'The operator XOR',
    suggestion: 'rewrite it with AND, OR, and NOT',
  },
  {
    pattern: `[<=>] ?${NAME} is\\b`,
    name: 'A condition used as a value',
    suggestion: 'test one operand with IS',
    worksOnSystemTables: true,
  },
  {
    pattern: keyword('0x[0-9a-f]+|0b[01]+|[xb]`+'),
    name: 'A hexadecimal or bit literal',
    suggestion: 'use a decimal number or quoted text',
  },
  { pattern: '<@', name: 'A variable', suggestion: 'use a literal value' },
  {
    pattern: `^delete ${NAME}\\.\\* `,
    name: 'DELETE table.*',
    suggestion: 'write DELETE FROM',
  },
  {
    pattern: `^insert .*\\) ?as ${NAME}(?: ?\\(|$)`,
    name: 'This row alias',
    suggestion: 'refer to the new values with VALUES(column)',
  },
  {
    pattern: `${keyword('sounds like|member of|match(?= ?\\()|binary(?= [\\w`])|collate|partition(?= ?\\()|for (?:update|share) of|(?<=^select )straight_join|(?<=^delete )quick|(?:std|json_table)(?= ?\\()')}`,
    suggestion: 'leave it out',
  },
  {
    pattern: '(?<![\\w$.])_(?:latin\\d|ascii|utf\\d\\w*|ucs2|cp\\d+) ?`',
    name: 'This character set introducer',
    suggestion: 'leave it out, because text is always Unicode',
    isMisread: true,
  },
  {
    // The parser library reads `BINARY name` in a SELECT list as a column with an alias.
    pattern: `(?<=^select (?:distinct )?|, ?)binary(?= (?!asc\\b|desc\\b)${NAME} ?(?:,| from\\b))`,
    suggestion: 'leave it out',
    isMisread: true,
  },
];

const MATCHERS = FEATURES.map((feature) => ({
  ...feature,
  regex: new RegExp(feature.pattern, 'is'),
}));

const QUERY_OR_WRITE =
  /^[ (]*(?:select|insert|replace|update|delete|with|explain|desc|describe)\b/i;

function findInStatement(sql: string, matchers: typeof MATCHERS): string | null {
  if (!QUERY_OR_WRITE.test(sql)) return null;
  const mask = maskQuotes(sql);
  const usesSystemTables = /\b(?:information|performance)_schema\b/i.test(sql);
  for (const { regex, name, suggestion, worksOnSystemTables } of matchers) {
    const match = worksOnSystemTables && usesSystemTables ? null : regex.exec(mask);
    if (match)
      return `${name ?? match[0].toUpperCase()} is not supported in Redoscope: ${suggestion}.`;
  }
  return null;
}

function findInText(text: string, matchers: typeof MATCHERS): string | null {
  const messages = splitStatements(text).map(({ normalized }) =>
    findInStatement(normalized, matchers),
  );
  const at = messages.findIndex((message) => message !== null);
  if (at < 0) return null;
  return `${messages.length > 1 ? `Statement ${at + 1}: ` : ''}${messages[at]}`;
}

/**
 * Returns a message if the text, which was rejected, uses a feature that is out of scope, such as
 * a join. That is the cause to report, because fixing any other problem would not help. The text is
 * searched instead of the syntax tree, because the parser library fails on many of their spellings.
 */
export const findUnsupportedFeature = (text: string): string | null => findInText(text, MATCHERS);

const MISREAD_MATCHERS = MATCHERS.filter(({ isMisread }) => isMisread);

/** Returns a message if the text, which was parsed, uses a feature that the parser misreads. */
export const findMisreadFeature = (text: string): string | null =>
  findInText(text, MISREAD_MATCHERS);
