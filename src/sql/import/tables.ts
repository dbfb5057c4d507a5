/**
 * Converts a file that the user imports into SQL scripts that the simulation can run.
 *
 * `csv.ts` and `dump.ts` read a CSV file or a SQL dump into `SourceTable` values, and
 * `adapt-definition.ts` rewrites unsupported parts of a table definition. `planImport` validates
 * the SQL, applies the row limit, and batches the statements into an `ImportPlan`.
 */
import { formatCount, formatNumber } from '../../text/format.ts';
import { MAX_STATEMENTS, parseSql } from '../parse-sql.ts';

/** A table from an imported file, as SQL text. */
export interface SourceTable {
  readonly name: string;
  /** The CREATE TABLE statement, or null if the file only inserts into an existing table. */
  readonly create: string | null;
  /**
   * The rows, each as a statement prefix (`INSERT INTO t VALUES`) and a parenthesized list of
   * values.
   */
  readonly rows: readonly (readonly [into: string, row: string])[];
}

/** The SQL scripts that import a file, and warnings about what could not be imported. */
export interface ImportPlan {
  /** The database named in the file's first USE statement, if any. */
  readonly database?: string;
  readonly tables: readonly {
    readonly name: string;
    /** False if the file only inserts into an existing table. */
    readonly hasCreate: boolean;
    readonly rows: number;
    /** SQL scripts to run in order, as if the user had typed them. */
    readonly scripts: readonly string[];
  }[];
  /** Messages about the parts of the file that were skipped or changed. */
  readonly warnings: readonly string[];
}

/** The number of rows that fit in the default volume, at eight rows per page. */
export const MAX_IMPORT_ROWS = 600;
/** INSERT statements are kept small because each transaction must fit in the undo pages. */
const ROWS_PER_INSERT = 8;
const MAX_SCRIPT_LENGTH = 3_900;

/**
 * Joins consecutive parts into batches of at most `maxParts` parts and `maxLength` characters. A
 * part longer than `maxLength` gets a batch of its own.
 */
function joinInBatches(
  parts: readonly string[],
  separator: string,
  maxParts: number,
  maxLength: number,
): string[] {
  const batches: string[][] = [];
  for (const part of parts) {
    const last = batches.at(-1);
    if (last && last.length < maxParts && [...last, part].join(separator).length <= maxLength)
      last.push(part);
    else batches.push([part]);
  }
  return batches.map((each) => each.join(separator));
}

/**
 * Builds multi-row INSERT statements. Row order is preserved because it determines the
 * AUTO_INCREMENT values.
 */
function buildInserts({ rows }: SourceTable): readonly string[] {
  const runs: { readonly into: string; readonly values: string[] }[] = [];
  for (const [into, row] of rows) {
    if (runs.at(-1)?.into !== into) runs.push({ into, values: [] });
    runs.at(-1)?.values.push(row);
  }
  return runs.flatMap(({ into, values }) =>
    joinInBatches(values, ', ', ROWS_PER_INSERT, MAX_SCRIPT_LENGTH - into.length - 1).map(
      (list) => `${into} ${list}`,
    ),
  );
}

async function findFirstError(statements: readonly string[]): Promise<string | null> {
  for (const statement of statements) {
    if (statement.length > MAX_SCRIPT_LENGTH)
      return `The table definition or one of its rows is longer than ${formatNumber(MAX_SCRIPT_LENGTH)} characters.`;
    const parsed = await parseSql(statement);
    if (!parsed.ok) return parsed.problem;
  }
  return null;
}

function rowLimitMessage(count: number, remainingRows: number): string {
  const usedText =
    remainingRows < MAX_IMPORT_ROWS
      ? `, and earlier tables used ${MAX_IMPORT_ROWS - remainingRows}`
      : '';
  return `Skipped this table, which has ${formatCount(count, 'row')}. The limit is ${MAX_IMPORT_ROWS} rows per file${usedText}.`;
}

/**
 * Plans the import of the tables in file order. A table that is invalid or exceeds the remaining
 * row limit is skipped entirely, with a warning.
 */
export async function planImport(
  sourceTables: readonly SourceTable[],
  warnings: readonly string[] = [],
): Promise<ImportPlan> {
  const tables: ImportPlan['tables'][0][] = [];
  const problems: string[] = [];
  let remainingRows = MAX_IMPORT_ROWS;
  for (const table of sourceTables) {
    const { name, create, rows } = table;
    const statements =
      rows.length > remainingRows ? null : [...(create ? [create] : []), ...buildInserts(table)];
    const problem = statements
      ? await findFirstError(statements)
      : rowLimitMessage(rows.length, remainingRows);
    if (problem !== null || statements === null) {
      problems.push(`${name}: ${problem}`);
      continue;
    }
    remainingRows -= rows.length;
    const scripts = joinInBatches(statements, ';\n', MAX_STATEMENTS, MAX_SCRIPT_LENGTH);
    tables.push({ name, hasCreate: create !== null, rows: rows.length, scripts });
  }
  return { tables, warnings: [...problems, ...warnings] };
}
