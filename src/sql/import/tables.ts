/**
 * Decides what to import from a file.
 *
 * `csv/` and `dump/` read a CSV file or a SQL dump into `SourceTable` values. `planImport` parses
 * the definitions and applies the row limit. The rows are parsed later, while they are loaded,
 * because that takes long enough to need a progress bar.
 */
import { printColumnType } from '../../sim/database/statements/print-column-type.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import { formatNumber } from '../../text/format.ts';
import { parseSql } from '../parse-sql.ts';
import type { SqlReading } from '../text/sql-reading.ts';
import type { ColumnReading, FileReading } from './reading.ts';

/** A table from an imported file, as SQL text. */
export interface SourceTable {
  readonly name: string;
  /** The CREATE TABLE statement, or null if the file does not create the table. */
  readonly create: string | null;
  /** True if the file drops the table first. An existing table of this name is then dropped. */
  readonly dropsExisting?: boolean;
  /**
   * The rows, each as a statement prefix (such as `INSERT INTO t VALUES`) and a parenthesized list
   * of values.
   */
  readonly rows: readonly (readonly [into: string, row: string])[];
  /** The UPDATE, DELETE and TRUNCATE statements in order, each with the number of rows before it. */
  readonly changes?: readonly { readonly afterRows: number; readonly sql: string }[];
}

/** A table whose definition is valid. `rows` holds only the rows that are within the row limit. */
export interface PlannedTable extends SourceTable {
  readonly rowsInFile: number;
  /** Empty if the file does not create the table. */
  readonly columns: readonly ColumnReading[];
}

/** The tables to import from a file, and warnings about what cannot be imported. */
export interface ImportPlan {
  /** The database named in the file's first USE statement, if any. */
  readonly database?: string;
  readonly tables: readonly PlannedTable[];
  /** Messages about the parts of the file that were skipped or changed. */
  readonly warnings: readonly string[];
  /** How the file was interpreted, if its format leaves room for interpretation. */
  readonly reading?: FileReading;
  /** Present if nothing can be planned until the user has confirmed the preview of this reading. */
  readonly toPreview?: SqlReading;
}

/** The maximum number of rows per file. The default volume holds this many, at eight per page. */
export const MAX_IMPORT_ROWS = 600;
/** Slightly less than the limit of `parseSql`, whose message is meant for typed SQL. */
export const MAX_STATEMENT_LENGTH = 3_900;

export async function parseImportedSql(sql: string): Promise<Result<readonly Statement[]>> {
  if (sql.length > MAX_STATEMENT_LENGTH)
    return err(`It is longer than ${formatNumber(MAX_STATEMENT_LENGTH)} characters.`);
  return parseSql(sql, 'without position');
}

async function readColumns({ create }: SourceTable): Promise<Result<readonly ColumnReading[]>> {
  const parsed = create === null ? ok([]) : await parseImportedSql(create);
  if (!parsed.ok) return parsed;
  const columns = parsed.value.flatMap((each) =>
    each.kind === 'create-table' ? each.columns : [],
  );
  return ok(columns.map(({ name, type }) => ({ name, type: printColumnType(type), note: null })));
}

/**
 * Divides the row limit among tables of the given sizes by max-min fairness: small tables keep all
 * their rows, and the others get equal shares of the rest.
 */
function shareRowLimit(sizes: readonly number[]): readonly number[] {
  const shares = [...sizes];
  let remaining = MAX_IMPORT_ROWS;
  const smallestFirst = [...sizes.entries()].sort(([, a], [, b]) => a - b);
  for (const [rank, [index, size]] of smallestFirst.entries()) {
    const share = Math.min(size, Math.ceil(remaining / (sizes.length - rank)));
    shares[index] = share;
    remaining -= share;
  }
  return shares;
}

/**
 * Plans the import of the tables in file order. A table with an invalid definition is skipped, with
 * a warning. The row limit removes rows from the end of a table, but never the table itself.
 */
export async function planImport(
  sourceTables: readonly SourceTable[],
  warnings: readonly string[] = [],
): Promise<ImportPlan> {
  const valid: PlannedTable[] = [];
  const problems: string[] = [];
  for (const table of sourceTables) {
    const columns = await readColumns(table);
    if (columns.ok) valid.push({ ...table, rowsInFile: table.rows.length, columns: columns.value });
    else problems.push(`${table.name}: the table definition was skipped. ${columns.problem}`);
  }
  const shares = shareRowLimit(valid.map(({ rowsInFile }) => rowsInFile));
  const tables = valid.map((table, i) => ({ ...table, rows: table.rows.slice(0, shares[i]) }));
  return { tables, warnings: [...problems, ...warnings] };
}
