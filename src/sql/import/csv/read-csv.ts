/**
 * Reads CSV or TSV text as one table, in these steps:
 *
 * 1. `separator.ts` picks the separator, and `records.ts` splits the text into cells.
 * 2. `layout.ts` finds the header and the rows among titles, comments and totals.
 * 3. `column-types.ts` converts the columns that hold numbers, dates or booleans.
 *
 * Nothing is guessed silently. Each step records in a `Report` what it skipped and where another
 * reading is possible, and the user's answers come back as `ReadingOptions`.
 */
import { MAX_COLUMNS } from '../../../scenario/statements/value-schema.ts';
import { isSameName } from '../../../sim/database/statements/table.ts';
import { err, ok, type Result } from '../../../sim/engine/result.ts';
import { fenceLinesOf } from '../../text/markdown/load-markdown.ts';
import type { ColumnReading, FileReading, ReadingOptions } from '../reading.ts';
import type { SourceTable } from '../tables.ts';
import { type TypedColumn, toSourceColumn } from './column.ts';
import { typeColumns } from './column-types.ts';
import { findLayout, type Layout } from './layout.ts';
import { type Cell, type CsvRecord, splitRecords, textAt } from './records.ts';
import { formatSome, quoteText, Report } from './report.ts';
import { chooseSeparator, chooseUnquotedLines, separatorName } from './separator.ts';

type NamedColumn = TypedColumn & { readonly name: string };

/** Leaves room for a suffix within MySQL's limit of 64 characters. */
const MAX_NAME_LENGTH = 58;
/** Excel's directive that names the separator. Saving the file again pads it with separators. */
const SEPARATOR_LINE = /^"?sep=([^\r\n])"?[,;\t]*(?=[\r\n]|$)/i;
const CTRL_Z = '\x1a';

const quoteIdentifier = (name: string): string => `\`${name.replaceAll('`', '')}\``;

/** Removes the byte-order mark, and the Ctrl+Z with which DOS programs end a file. */
function stripFileMarks(text: string): string {
  let end = text.trimEnd().length;
  if (text[end - 1] !== CTRL_Z) end = text.length;
  while (text[end - 1] === CTRL_Z) end--;
  return text.slice(text.startsWith('\ufeff') ? 1 : 0, end);
}

function readRecords(text: string, report: Report) {
  const [directive, declared] = SEPARATOR_LINE.exec(text) ?? [];
  // The directive's line break stays, so that line numbers match the file.
  const body = directive ? text.slice(directive.length) : chooseUnquotedLines(text, report);
  const separator = declared ?? chooseSeparator(body, report);
  report.addFact('Separator', `${separatorName(separator)}${directive ? ', set by line 1' : ''}`);
  const { records, problem } = splitRecords(body, separator);
  return { separator, records: directive ? records.slice(1) : records, problem };
}

function uniqueName(base: string, suffix: number, taken: readonly string[]): string {
  const isTaken = (name: string) => taken.some((other) => isSameName(other, name));
  let name = base;
  for (let number = suffix; isTaken(name); number++) name = `${base}_${number}`;
  return name;
}

function nameColumns({ header, columns }: Layout): readonly string[] {
  const names: string[] = [];
  for (const position of columns) {
    const title = header ? textAt(header, position) : '';
    const name = title
      .replaceAll('`', '')
      .replace(/[\s\p{Cc}]+/gu, ' ')
      .slice(0, MAX_NAME_LENGTH)
      .trim();
    names.push(uniqueName(name || `column_${position + 1}`, position + 1, names));
  }
  return names;
}

function readColumns(layout: Layout, separator: string, report: Report): readonly NamedColumn[] {
  const { header, rows, columns } = layout;
  const names = nameColumns(layout);
  const sources = columns.map((position, i) =>
    toSourceColumn(
      names[i] ?? '',
      rows.map(({ cells, line }): Cell => cells[position] ?? { text: '', line, form: 'plain' }),
    ),
  );
  return typeColumns(sources, separator, report).map((column, i) => {
    const title = header && textAt(header, columns[i] ?? 0);
    if (title === null || title === column.name) return column;
    const note = title ? `Renamed from ${quoteText(title)}.` : 'The header gives it no name.';
    return { ...column, notes: [note, ...column.notes] };
  });
}

/** Makes the first column the primary key if it holds unique integers, and otherwise adds a key. */
function withPrimaryKey(columns: readonly NamedColumn[]): readonly NamedColumn[] {
  const [first, ...rest] = columns;
  if (first === undefined) return columns;
  const { name, type, literals } = first;
  if (literals.length === 0 && /id$/i.test(name))
    return [{ ...first, type: 'BIGINT', notes: [] }, ...rest];
  const distinct = new Set(literals);
  if (type === 'BIGINT' && distinct.size === literals.length && !distinct.has('NULL'))
    return columns;
  const key = {
    name: uniqueName(
      'row_id',
      2,
      columns.map((column) => column.name),
    ),
    type: 'BIGINT',
    literals: literals.map((_, i) => String(i + 1)),
    notes: [`Added as the primary key, because column ${name} does not hold unique integers.`],
  };
  return [key, ...columns];
}

function reportCellForms(rows: readonly CsvRecord[], report: Report): void {
  const rowsWith = (form: Cell['form']) =>
    rows.filter(({ cells }) => cells.some((cell) => cell.form === form));
  report.addLines('Spaces around values removed', rowsWith('padded'));
  // Two stray quotes look like one cell that spans lines, so the user should check these.
  report.addLines('Quoted cells that span lines', rowsWith('multiline'));
}

function toSourceTable(name: string, columns: readonly NamedColumn[]): SourceTable {
  const definitions = columns.map(
    (column, i) => `${quoteIdentifier(column.name)} ${column.type}${i === 0 ? ' PRIMARY KEY' : ''}`,
  );
  const into = `INSERT INTO ${quoteIdentifier(name)} VALUES`;
  return {
    name,
    create: `CREATE TABLE ${quoteIdentifier(name)} (${definitions.join(', ')})`,
    rows: (columns[0]?.literals ?? []).map((_, row) => [
      into,
      `(${columns.map(({ literals }) => literals[row]).join(', ')})`,
    ]),
  };
}

/** The first characters of files that are often renamed to `.csv`, and what to tell the user. */
const SIGNATURES: readonly (readonly [start: string | RegExp, message: string])[] = [
  ['%PDF-', 'This is a PDF document, not a CSV file.'],
  ['{\\rtf', 'This is a rich text (RTF) document, not a CSV file. Save it as plain text.'],
  [/^\s*<(?:!doctype|html|table|\?xml)\b/i, 'This is an HTML or XML document, not a CSV file.'],
  [/^\s*(?:\[\s*)?\{\s*"[^"]*"\s*:/, 'This is a JSON document, not a CSV file.'],
];

const SAMPLE_LENGTH = 4_096;
/** About one in ten random bytes is unprintable. */
const MAX_UNPRINTABLE_SHARE = 0.04;
/** Control and private-use characters, except those that text files use for layout. */
const UNPRINTABLE = /(?!\s)[\p{Cc}\p{Co}]/gu;

/** Returns a message if the text is clearly not CSV, and otherwise null. */
function detectOtherFormat(text: string): string | null {
  const sample = text.slice(0, SAMPLE_LENGTH);
  const known = SIGNATURES.find(([start]) =>
    typeof start === 'string' ? sample.startsWith(start) : start.test(sample),
  );
  if (known) return known[1];
  const count = sample.match(UNPRINTABLE)?.length ?? 0;
  const isBinary = count > 2 && count > MAX_UNPRINTABLE_SHARE * sample.length;
  return isBinary ? 'This is a binary file, not a CSV file.' : null;
}

/** Reads CSV or TSV text in linear time. A failure names its cause and, if it has one, its line. */
export function readCsv(
  tableName: string,
  text: string,
  options: ReadingOptions,
): Result<{ table: SourceTable; reading: FileReading; columns: ColumnReading[] }> {
  const content = stripFileMarks(text);
  if (!/[^\s,;"]/.test(content)) return err('The file is empty.');
  const otherFormat = detectOtherFormat(content);
  if (otherFormat !== null) return err(otherFormat);
  const report = new Report(options);
  const { separator, records, problem } = readRecords(content, report);
  if (problem !== null) return err(problem);
  const found = findLayout(records, fenceLinesOf(content), report);
  if (!found.ok) return found;
  const layout = found.value;
  reportCellForms(layout.rows, report);

  const limited = { ...layout, columns: layout.columns.slice(0, MAX_COLUMNS) };
  const keyed = withPrimaryKey(readColumns(limited, separator, report));
  const columns = keyed.slice(0, MAX_COLUMNS);
  const skipped = layout.columns.slice(limited.columns.length - (keyed.length - columns.length));
  if (skipped.length > 0) {
    const positions = formatSome(skipped.map((position) => position + 1));
    report.addFact(`Columns skipped (the limit is ${MAX_COLUMNS})`, positions);
  }
  return ok({
    table: toSourceTable(tableName, columns),
    reading: { facts: report.facts, choices: report.choices },
    columns: columns.map(({ name, type, notes }) => ({
      name,
      type,
      note: notes.join(' ') || null,
    })),
  });
}
