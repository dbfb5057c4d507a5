import { formatCount, formatNumber } from '../../text/format.ts';
import { MAX_STATEMENTS, parseSql } from '../parse-sql.ts';

/** A table of somebody's file, in SQL. */
export interface SourceTable {
  readonly name: string;
  /** Null where another file has made it. */
  readonly create: string | null;
  /** Each row in its brackets, and what stands before it: `INSERT INTO t VALUES`. */
  readonly rows: readonly (readonly [into: string, row: string])[];
}

/** What of a file goes into the volume. */
export interface Imported {
  /** The first that it uses. */
  readonly database?: string;
  readonly taken: readonly {
    readonly name: string;
    /** False where another file has made it. */
    readonly isMade: boolean;
    readonly rows: number;
    /** Texts to be run one after another, as if they were typed. */
    readonly scripts: readonly string[];
  }[];
  /** A sentence for each thing that does not. */
  readonly leftOut: readonly string[];
}

/** What the usual volume has room for, at eight rows a page. */
export const MAX_IMPORT_ROWS = 600;
/** A transaction has to fit into the undo pages. */
const ROWS_AT_ONCE = 8;
const LONGEST_SCRIPT = 3_900;

/** Parts joined as long as the whole stays short enough, and of so many at most. */
function joined(
  parts: readonly string[],
  between: string,
  maxParts: number,
  maxLength: number,
): string[] {
  const all: string[][] = [];
  for (const part of parts) {
    const last = all.at(-1);
    if (last && last.length < maxParts && [...last, part].join(between).length <= maxLength)
      last.push(part);
    else all.push([part]);
  }
  return all.map((each) => each.join(between));
}

/** Rows keep their order, which AUTO_INCREMENT counts by. */
function insertsOf({ rows }: SourceTable): readonly string[] {
  const runs: { readonly into: string; readonly values: string[] }[] = [];
  for (const [into, row] of rows) {
    if (runs.at(-1)?.into !== into) runs.push({ into, values: [] });
    runs.at(-1)?.values.push(row);
  }
  return runs.flatMap(({ into, values }) =>
    joined(values, ', ', ROWS_AT_ONCE, LONGEST_SCRIPT - into.length - 1).map(
      (list) => `${into} ${list}`,
    ),
  );
}

async function problemOf(statements: readonly string[]): Promise<string | null> {
  for (const statement of statements) {
    if (statement.length > LONGEST_SCRIPT)
      return `The table definition or one of its rows is longer than ${formatNumber(LONGEST_SCRIPT)} characters.`;
    const read = await parseSql(statement);
    if (!read.ok) return read.problem;
  }
  return null;
}

function tooManyRows(count: number, remainingRows: number): string {
  const left =
    remainingRows < MAX_IMPORT_ROWS
      ? `, and earlier tables used ${MAX_IMPORT_ROWS - remainingRows}`
      : '';
  return `Skipped this table, which has ${formatCount(count, 'row')}. The limit is ${MAX_IMPORT_ROWS} rows per file${left}.`;
}

/** Takes each table that fits, whole, in the order of the file. */
export async function imported(
  tables: readonly SourceTable[],
  leftOut: readonly string[] = [],
): Promise<Imported> {
  const taken: Imported['taken'][0][] = [];
  const problems: string[] = [];
  let remainingRows = MAX_IMPORT_ROWS;
  for (const table of tables) {
    const { name, create, rows } = table;
    const statements =
      rows.length > remainingRows ? null : [...(create ? [create] : []), ...insertsOf(table)];
    const problem = statements
      ? await problemOf(statements)
      : tooManyRows(rows.length, remainingRows);
    if (problem !== null || statements === null) {
      problems.push(`${name}: ${problem}`);
      continue;
    }
    remainingRows -= rows.length;
    const scripts = joined(statements, ';\n', MAX_STATEMENTS, LONGEST_SCRIPT);
    taken.push({ name, isMade: create !== null, rows: rows.length, scripts });
  }
  return { taken, leftOut: [...problems, ...leftOut] };
}
