import { hasUnclosedQuote, maskQuotes } from './split-sql.ts';

const unsupportedMessage = (feature: string, suggestion: string): string =>
  `${feature} is not supported in Redoscope: ${suggestion}.`;

const TYPES =
  '(?:tiny|small|medium|big)?int|integer|dec(?:imal)?|numeric|float|double|bit|bool(?:ean)?|serial|(?:var)?(?:char|binary)|(?:tiny|medium|long)?(?:text|blob)|date(?:time)?|time(?:stamp)?|year|enum|set|json|real|fixed|long|national|n(?:var)?char|character|int\\d|geometry\\w*|(?:multi)?(?:point|linestring|polygon)';
const RESERVED =
  'order|group|desc|from|to|select|table|where|values|rank|range|read|condition|limit|interval|default|column|use';
/** Reserved words that are common as a spreadsheet's name or as a column's header. */
const RESERVED_NOUNS =
  'order|group|groups|desc|to|table|rank|range|read|condition|interval|default|column|keys?|long|match|usage|schemas?|rows?|lines|load|lead|lag|release|return|option|function|call|check|signal|window|precision|references|out|over|before';
/** Matches text that ends with a reserved word in a place where a name is expected. */
const ENDS_WITH_RESERVED_NAME = new RegExp(
  String.raw`(?:\b(?:select|distinct|from|where|and|or|by|use|into|update|table)\s|[,(=<>])\s*(${RESERVED_NOUNS})\s*$`,
  'i',
);
const RESERVED_WORD_HINT = '“$1” is a reserved word: put it in backticks to use it as a name.';
const NON_COLUMN_KEYWORDS = 'constraint|primary|foreign|unique|key|index|check|fulltext|spatial';
const COLUMN_DEFINITION_START = String.raw`^\s*create\s+table\b[^(]*(?:\(|\(.*?,)\s*`;

/**
 * Likely causes of a parse error: typos, text copied from a program or manual, and MySQL syntax
 * that the parser lacks. In a hint, `$1` is replaced by the pattern's first capture group.
 */
const SYNTAX_HINTS: readonly (readonly [pattern: RegExp, hint: string])[] = [
  [
    /^\s*(?:\$\s*)?(mysql|mysqldump|psql|aws|sudo)\s/i,
    '“$1” is a shell command, not SQL. This console is already connected to the cluster.',
  ],
  [
    /^\s*(source|exit|quit|status|help)\b/i,
    '“$1” is a mysql client command, not SQL. To import a .sql file, drop it on the page.',
  ],
  [
    /^\s*delimiter\b/i,
    unsupportedMessage('DELIMITER', 'procedures and triggers are not simulated'),
  ],
  [/^\s*merge\b/i, 'MySQL has no MERGE: write INSERT … ON DUPLICATE KEY UPDATE.'],
  [/^\s*end\s*$/i, 'MySQL does not end a transaction with END: write COMMIT.'],
  [
    /^\s*(?:(?:const|let|await)\s+)?[\w.]+\s*[(=]\s*[\w. (]*```/,
    'This looks like application code: paste only the SQL inside its quotes.',
  ],
  [
    /(%s|%\(\w+\)s|\$?\{+\s*\w*\s*\}+|<\w+>|\.\.\.|…)/,
    '“$1” is a placeholder: replace it with a real value.',
  ],
  [/\/\*/, 'A comment is not closed: end it with */.'],
  [/(?:^|\s)\/\//, 'A comment in SQL begins with -- or #, not with //.'],
  [/,\s*(\)|from\b|where\b)/i, 'Remove the extra comma before “$1”.'],
  [
    /^\s*(?!select|insert|update|delete|replace|create|explain|desc|alter|show)(\w+)[^\n]*?(?::|\)\s)\s*(?:select|insert|update|delete)\s/i,
    '“$1 …” looks like a log prefix or prose. Keep only the statements that you want to run.',
  ],
  [/^\s*select\b(?!.*\bfrom\b).*\s(form)\s/is, '“$1” is misspelled: write FROM.'],
  [
    /^\s*update\b.*\bset\s+\w+\s*=\s*(?:`+|[\w.]+)\s+(\w+)\s*=/is,
    'A comma is missing before “$1”.',
  ],
  [
    /\b(?:table|from|into|^\s*update)\s+(order|group|desc|rank|range|condition|select)\b(?!\s+by)/i,
    RESERVED_WORD_HINT,
  ],
  [/==/, 'SQL compares with =, not ==.'],
  [/\w\s*([-+*])=/, 'MySQL has no $1=: write n = n $1 1.'],
  [
    /^\s*update\b.*\bset\b(?:(?!\bwhere\b).)*\band\b/is,
    'Assignments in SET are separated by commas, not by AND.',
  ],
  [/^\s*delete\s*\*/i, 'DELETE removes whole rows: leave the * out.'],
  [new RegExp(String.raw`${COLUMN_DEFINITION_START}(${RESERVED})\s`, 'is'), RESERVED_WORD_HINT],
  [
    new RegExp(
      String.raw`${COLUMN_DEFINITION_START}(?!(?:${NON_COLUMN_KEYWORDS})\b)[\w\x60]+\s+(?!(?:${TYPES})\b)([a-z]\w*)`,
      'is',
    ),
    unsupportedMessage(
      'The type $1',
      'use INT, BIGINT, DECIMAL, DOUBLE, VARCHAR(n), TEXT, DATE, or DATETIME',
    ),
  ],
  [/\bfrom\s+(\w+)\s*\(/i, '$1() is a function, and MySQL can select only from tables.'],
  [
    /^(?!\s*(?:create|alter)\b).*?\b(partition\s+by|(?:force|use|ignore)\s+(?:index|key)|low_priority|high_priority|delayed|(?<=update\s+|delete\s+)ignore|(?<=explain\s+)(?:analyze|format|extended)|cascade|restrict)\b/is,
    unsupportedMessage('$1', 'leave it out'),
  ],
];

/** Matches a line that starts a new statement although the previous statement has no semicolon. */
const MISSING_SEMICOLON =
  /\S(?<!\b(?:key|for|on|explain)|\()\s*\n\s*(select|insert|update|delete|create|drop|commit|rollback|show)\b.*$/i;

/**
 * Matches the words between a minus sign and the end of its line, and the space up to the next token.
 * Words that include WHERE, FROM or its typo FORM are part of the statement.
 */
const WORDS_AFTER_MINUS =
  /(?<=\s)-[ \t]+(?!.*\b(?:from|form|where)\b)(\p{L}(?:[\p{L} ,.]*[\p{L}.])?)[ \t]*$\s*/gimu;
/** Matches a word that is not a keyword that starts a clause or a condition. */
const STRAY_WORD = /^(?!(?:from|set|values|where|and|or|order|limit)\b)\p{L}/iu;

/** Blogs print `--` as an en dash, which is read as a minus. Returns such a comment at `offset`. */
function findOneDashComment(statement: string, offset: number): string | undefined {
  const match = [...statement.matchAll(WORDS_AFTER_MINUS)].findLast(({ index }) => index <= offset);
  if (!match) return undefined;
  const [text, words = ''] = match;
  const end = match.index + text.length;
  // One word can be an operand, and then a mistake after it has another cause.
  const isOperand = offset === end && !words.includes(' ') && STRAY_WORD.test(statement.slice(end));
  return offset > end || isOperand ? undefined : words;
}

const countOccurrences = (text: string, character: string): number =>
  text.split(character).length - 1;

/**
 * Returns the likely cause of a parse error in the statement that contains `offset`, or null if no
 * known cause matches.
 */
export function findSyntaxHint(text: string, offset: number): string | null {
  if (hasUnclosedQuote(text))
    return "A closing quote is missing. To put a quote inside a string, double it: 'it''s'.";
  const mask = maskQuotes(text);
  const from = mask.slice(0, offset).lastIndexOf(';') + 1;
  const statement = mask.slice(from, `${mask};`.indexOf(';', offset));
  const comment = findOneDashComment(statement, offset - from);
  if (comment) return `If “${comment}” is a comment, start it with two hyphens and a space.`;
  for (const [pattern, hint] of SYNTAX_HINTS) {
    const match = pattern.exec(statement);
    if (match) return hint.replaceAll('$1', () => match[1] ?? '');
  }
  const next = MISSING_SEMICOLON.exec(
    mask.slice(from, `${mask}\n`.indexOf('\n', offset)).trimEnd(),
  );
  if (next) return `A semicolon is missing before ${next[1]}: end each statement with one.`;
  // The parser stops just after a reserved word that is used as a name.
  const reserved = ENDS_WITH_RESERVED_NAME.exec(mask.slice(from, offset))?.[1];
  if (reserved && !/^\s*by\b/i.test(mask.slice(offset)))
    return RESERVED_WORD_HINT.replace('$1', reserved);
  const unclosedParens = countOccurrences(statement, '(') - countOccurrences(statement, ')');
  // Report unbalanced parentheses only if parsing stopped at a closing parenthesis or the end of
  // the statement. Otherwise the error has another cause.
  if (unclosedParens === 0 || !/^\s*(?:[;)]|$)/.test(mask.slice(offset))) return null;
  return unclosedParens > 0
    ? 'A closing parenthesis is missing.'
    : 'There is an extra closing parenthesis.';
}
