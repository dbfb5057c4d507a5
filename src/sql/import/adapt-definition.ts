import { TYPE_LIMITS } from '../../sim/database/statements/column-type.ts';
import { maskQuotesAndComments } from '../text/split-sql.ts';

/**
 * A rule that rewrites part of a table definition: the pattern, its replacement, and an optional
 * warning for the user.
 */
type RewriteRule = readonly [pattern: RegExp, replacement: string, warning?: string];

/** Builds a rule that replaces the type after a column's name if it matches `types`. */
const typeConversionRule = (types: string, replacement: string): RewriteRule => [
  new RegExp(`(?<=^\\S+ )(${types})\\b(?: ?\\([^)]*\\))?`, 'i'),
  replacement,
  `$1 was converted to ${replacement}.`,
];

const NOT_ENFORCED_WARNING = 'UNIQUE and CHECK are not enforced.';
const ROW_ID_WARNING =
  'A row_id key was added to each table that has no single-column primary key.';
const COLLATION_WARNING = 'Text comparisons are case- and accent-insensitive.';

/**
 * Rules that remove a whole constraint or index. A dump disables foreign key checks while it loads,
 * and Redoscope never enforces them.
 */
const REMOVAL_RULES: readonly RewriteRule[] = [
  [/^(?:constraint (?:\S+ )?)?foreign key[ (].*/i, '', 'Foreign keys were skipped.'],
  [/^(?:constraint (?:\S+ )?)?(?:unique|check)[ (].*/i, '', NOT_ENFORCED_WARNING],
  [/^(?:fulltext|spatial|key|index)[ (].*/i, ''],
];

const COLUMN_RULES: readonly RewriteRule[] = [
  typeConversionRule(
    '(?:tiny|medium|long)text|(?:tiny|medium|long)?blob|(?:var)?binary|json',
    'TEXT',
  ),
  typeConversionRule('enum|set|time', 'VARCHAR(255)'),
  typeConversionRule('float|real|double(?= ?\\()', 'DOUBLE'),
  typeConversionRule('year', 'SMALLINT'),
  [
    /(?<=^\S+ (?:decimal|numeric) ?\( ?)(?:1[6-9]|[2-6]\d)\b/i,
    String(TYPE_LIMITS.decimal),
    `DECIMAL precision was reduced to ${TYPE_LIMITS.decimal} digits.`,
  ],
  [
    /(?<=^\S+ (?:decimal|numeric) ?\( ?15, ?)[1-3]\d\b/i,
    '6',
    'DECIMAL columns with 10 or more decimal places now have 6 decimal places.',
  ],
  [/ unique(?: key)?\b/i, '', NOT_ENFORCED_WARNING],
  [/ collate \w+_(?:bin|cs)\b/i, '', COLLATION_WARNING],
];

const ENGINE_RULE: RewriteRule = [
  /\bengine ?= ?(?!innodb)\w+/i,
  '',
  'All tables were converted to InnoDB.',
];
const COMPOSITE_PRIMARY_KEY = /^(?:constraint (?:\S+ )?)?primary key[^(]*\([^)]*,.*/i;

/**
 * Applies a rule to its first match outside quotes and comments, and records the rule's warning.
 */
function applyRule(
  text: string,
  [pattern, replacement, warning]: RewriteRule,
  warnings: Set<string>,
): string {
  const match = pattern.exec(maskQuotesAndComments(text));
  if (match === null) return text;
  if (warning) warnings.add(warning.replace('$1', match[1]?.toUpperCase() ?? ''));
  return text.slice(0, match.index) + replacement + text.slice(match.index + match[0].length);
}

/**
 * Adds a primary key if the table has none: the AUTO_INCREMENT column if there is one, and
 * otherwise a new `row_id` column.
 */
function ensurePrimaryKey(parts: readonly string[], warnings: Set<string>): readonly string[] {
  const findPart = (pattern: RegExp) =>
    parts.findIndex((part) => pattern.test(maskQuotesAndComments(part)));
  if (findPart(/\bprimary key\b/i) >= 0) return parts;
  const autoIncrementIndex = findPart(/ auto_increment\b/i);
  if (autoIncrementIndex >= 0)
    return parts.with(autoIncrementIndex, `${parts[autoIncrementIndex]} PRIMARY KEY`);
  warnings.add(ROW_ID_WARNING);
  // Add the column last, so that an INSERT without a column list can omit it.
  return [...parts, 'row_id INT AUTO_INCREMENT PRIMARY KEY'];
}

/**
 * The SQL text of a table definition: the items inside the parentheses, and the table options after
 * them.
 */
export interface TableDefinitionSql {
  readonly parts: readonly string[];
  readonly options: string;
}

/**
 * Returns the part of CREATE TABLE that follows the table name, with unsupported features removed
 * or replaced by the closest supported ones. Adds messages about the changes to `warnings`.
 */
export function adaptTableDefinition(
  { parts, options }: TableDefinitionSql,
  warnings: Set<string>,
): string {
  const rules: readonly RewriteRule[] = [
    ...REMOVAL_RULES,
    [COMPOSITE_PRIMARY_KEY, ''],
    ...COLUMN_RULES,
  ];
  const adapted = parts.map((part) =>
    rules.reduce((text, each) => applyRule(text, each, warnings), part),
  );
  return `(${ensurePrimaryKey(adapted.filter(Boolean), warnings).join(', ')})${applyRule(options, ENGINE_RULE, warnings)}`;
}
