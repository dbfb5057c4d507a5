import { loadMarkdownFor, MARKDOWN_LOAD_ERROR } from '../text/markdown/load-markdown.ts';
import { readCsv } from './csv/read-csv.ts';
import { importSqlDump } from './dump/read-dump.ts';
import type { TableFileFormat } from './file-format.ts';
import { explainOtherDialect } from './other-dialect.ts';
import type { ReadingOptions } from './reading.ts';
import { type ImportPlan, planImport } from './tables.ts';

/** A decoded file that holds tables. */
export interface TableFile {
  readonly name: string;
  readonly format: TableFileFormat;
  readonly text: string;
}

/** Returns the name for a database or table that the file itself does not name. */
export const nameFromFile = (fileName: string): string =>
  fileName
    .replace(/\.\w+$|`/g, '')
    .trim()
    .slice(0, 60)
    .trim() || 'sheet';

async function planCsvImport(file: TableFile, options: ReadingOptions): Promise<ImportPlan> {
  const csv = readCsv(nameFromFile(file.name), file.text, options);
  if (!csv.ok) return { tables: [], warnings: [csv.problem] };
  const { table, reading, columns } = csv.value;
  const { tables, warnings } = await planImport([table]);
  return { tables: tables.map((each) => ({ ...each, columns })), warnings, reading };
}

/**
 * Reads a file into an import plan. `options` holds the user's answers to its ambiguities. `pause` is
 * awaited between the statements of a dump.
 */
export async function planFileImport(
  file: TableFile,
  options: ReadingOptions = {},
  pause?: () => Promise<void>,
): Promise<ImportPlan> {
  if (!(await loadMarkdownFor(file.text))) return { tables: [], warnings: [MARKDOWN_LOAD_ERROR] };
  return file.format === 'sql'
    ? explainOtherDialect(file.text, await importSqlDump(file.text, pause))
    : await planCsvImport(file, options);
}
