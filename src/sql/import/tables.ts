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
export interface ImportPlan {
  /** The first that it uses. */
  readonly database?: string;
  readonly tables: readonly {
    readonly name: string;
    /** False where another file has made it. */
    readonly hasCreate: boolean;
    readonly rows: number;
    /** Texts to be run one after another, as if they were typed. */
    readonly scripts: readonly string[];
  }[];
  /** A sentence for each thing that does not. */
  readonly warnings: readonly string[];
}

/** What the usual volume has room for, at eight rows a page. */
export const MAX_IMPORT_ROWS = 600;
/** A transaction has to fit into the undo pages. */
const ROWS_PER_INSERT = 8;
const MAX_SCRIPT_LENGTH = 3_900;

/** Parts joined as long as the whole stays short enough, and of so many at most. */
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

/** Rows keep their order, which AUTO_INCREMENT counts by. */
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

/** Takes each table that fits, whole, in the order of the file. */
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
