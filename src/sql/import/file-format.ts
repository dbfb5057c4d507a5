/** Recognizes the files that hold tables. It does not depend on the importers, which load later. */
import { readSql } from '../text/read-sql.ts';
import { describeSkippedSql } from '../text/sql-reading.ts';

/** A SQL dump, or delimited text with any separator. */
export type TableFileFormat = 'sql' | 'csv';

/** Returns the format that a file's extension implies, or null if it implies none. */
export function formatFromFileName(name: string): TableFileFormat | null {
  if (/\.sql$/i.test(name)) return 'sql';
  return /\.(?:csv|tsv|tab)$/i.test(name) ? 'csv' : null;
}

const TABLE_STATEMENT =
  /(?:^|;)[ \t]*(?:create\s+table|(?:insert(?:\s+ignore)?|replace)\s+into)\s/im;
const SEPARATORS = ['\t', ';', ',', '|'];
const SAMPLE_LINES = 20;

/**
 * Guesses the format of a plain text file. Returns null unless it has a statement that creates or
 * fills a table, or most of its first lines have the same number of separators.
 */
export function formatFromText(text: string): TableFileFormat | null {
  const reading = readSql(text, 'standard');
  // The preview explains why the text's statements do not run.
  if (TABLE_STATEMENT.test(reading.sql) || describeSkippedSql(reading).length > 0) return 'sql';
  // The lines of a JSON document also have one comma each.
  if (/^\s*[{[<]/.test(text)) return null;
  const lines = text
    .replace(/"[^"]*"/g, '')
    .split(/[\r\n]+/, SAMPLE_LINES)
    .filter(Boolean);
  const isTable = SEPARATORS.some((separator) => {
    const widths = lines.map((line) => line.split(separator).length);
    const countOf = (width: number) => widths.filter((each) => each === width).length;
    return widths.some((width) => width > 1 && countOf(width) > Math.max(1, lines.length / 2));
  });
  return isTable ? 'csv' : null;
}
