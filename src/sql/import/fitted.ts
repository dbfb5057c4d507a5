import { TYPE_LIMITS } from '../../sim/database/statements/column-type.ts';
import { masked } from '../text/pieces.ts';

/** Words of a definition, what stands for them, and the sentence that says so. */
type Change = readonly [found: RegExp, instead: string, warning?: string];

/** After a column's name. */
const typed = (types: string, instead: string): Change => [
  new RegExp(`(?<=^\\S+ )(${types})\\b(?: ?\\([^)]*\\))?`, 'i'),
  instead,
  `$1 was converted to ${instead}.`,
];

const NOT_ENFORCED = 'UNIQUE and CHECK are not enforced.';
const NUMBERED = 'A row_id key was added to each table that has no single-column primary key.';
const WITHOUT_CASE = 'Text comparisons are case- and accent-insensitive.';

/** Parts of a table that go whole. A dump has its foreign keys unchecked while it is read; here they stay so. */
const LEFT_OUT: readonly Change[] = [
  [/^(?:constraint (?:\S+ )?)?foreign key[ (].*/i, '', 'Foreign keys were skipped.'],
  [/^(?:constraint (?:\S+ )?)?(?:unique|check)[ (].*/i, '', NOT_ENFORCED],
  [/^(?:fulltext|spatial|key|index)[ (].*/i, ''],
];

const OF_COLUMNS: readonly Change[] = [
  typed('(?:tiny|medium|long)text|(?:tiny|medium|long)?blob|(?:var)?binary|json', 'TEXT'),
  typed('enum|set|time', 'VARCHAR(255)'),
  typed('float|real|double(?= ?\\()', 'DOUBLE'),
  typed('year', 'SMALLINT'),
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
  [/ unique(?: key)?\b/i, '', NOT_ENFORCED],
  [/ collate \w+_(?:bin|cs)\b/i, '', WITHOUT_CASE],
];

const ENGINE: Change = [/\bengine ?= ?(?!innodb)\w+/i, '', 'All tables were converted to InnoDB.'];
const SEVERAL = /^(?:constraint (?:\S+ )?)?primary key[^(]*\([^)]*,.*/i;

/** What stands in quotes is never taken for words. */
function changed(text: string, [found, instead, warning]: Change, warnings: Set<string>): string {
  const at = found.exec(masked(text));
  if (at === null) return text;
  if (warning) warnings.add(warning.replace('$1', at[1]?.toUpperCase() ?? ''));
  return text.slice(0, at.index) + instead + text.slice(at.index + at[0].length);
}

/** What stands for a key where no single column is one. */
function withKey(parts: readonly string[], warnings: Set<string>): readonly string[] {
  const having = (pattern: RegExp) => parts.findIndex((part) => pattern.test(masked(part)));
  if (having(/\bprimary key\b/i) >= 0) return parts;
  const counts = having(/ auto_increment\b/i);
  if (counts >= 0) return parts.with(counts, `${parts[counts]} PRIMARY KEY`);
  warnings.add(NUMBERED);
  // Last, where rows that name no columns leave it out.
  return [...parts, 'row_id INT AUTO_INCREMENT PRIMARY KEY'];
}

/** What stands in a table's brackets, and after them. */
export interface Definition {
  readonly parts: readonly string[];
  readonly options: string;
}

/** What follows a table's name, with the nearest that there is here for what there is not; `warnings` hears of each. */
export function fitted({ parts, options }: Definition, warnings: Set<string>): string {
  const changes: readonly Change[] = [...LEFT_OUT, [SEVERAL, ''], ...OF_COLUMNS];
  const adapted = parts.map((part) =>
    changes.reduce((text, each) => changed(text, each, warnings), part),
  );
  return `(${withKey(adapted.filter(Boolean), warnings).join(', ')})${changed(options, ENGINE, warnings)}`;
}
