import { loadMarkdownFor, MARKDOWN_LOAD_ERROR } from '../text/markdown/load-markdown.ts';
import { readCsv } from './csv/read-csv.ts';
import { importSqlDump } from './dump/read-dump.ts';
import type { TableFileFormat } from './file-format.ts';
import type { ReadingOptions } from './reading.ts';
import { type ImportPlan, planImport } from './tables.ts';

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

/** The importer reads only MySQL. Each pattern matches lines that another database's own dump tool writes. */
const DIALECTS = [
  {
    name: 'PostgreSQL',
    signature:
      /^(?:-- PostgreSQL database (?:cluster )?dump|SELECT pg_catalog\.|COPY .* FROM stdin;)/m,
    csvCommand: '\\copy t TO t.csv CSV HEADER',
  },
  {
    name: 'SQLite',
    signature: /^(?:PRAGMA \w+|DELETE FROM "?sqlite_sequence)/m,
    csvCommand: 'sqlite3 -header -csv app.db "SELECT * FROM t" > t.csv',
  },
];

/**
 * Names the dialect if it cost the dump a table, or the rows of a `COPY`. If nothing is left to
 * import, that message replaces the errors of the single statements.
 */
function explainOtherDialect(text: string, plan: ImportPlan): ImportPlan {
  const dialect = DIALECTS.find(({ signature }) => signature.test(text));
  if (!dialect || plan.toPreview) return plan;
  const created = plan.tables.filter(({ create }) => create !== null);
  const losesTable = created.length < (text.match(/^CREATE TABLE /gim)?.length ?? 0);
  if (!losesTable && !/^COPY /m.test(text)) return plan;
  const message = `This is a ${dialect.name} dump, and Redoscope reads only MySQL’s dialect. Export each table as CSV (${dialect.csvCommand}), and import those files.`;
  return created.some(({ rows }) => rows.length > 0)
    ? { ...plan, warnings: [message, ...plan.warnings] }
    : { tables: [], warnings: [message] };
}
