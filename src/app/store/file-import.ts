import type { ColumnReading, FileReading, ReadingOptions } from '../../sql/import/reading.ts';

export interface ImportProgress {
  readonly fileName: string;
  readonly completedRows: number;
  /** Null while the file is being read. */
  readonly totalRows: number | null;
}

export interface SkippedRow {
  /** The row's position in its table, starting at 1. A header does not count. */
  readonly number: number;
  /** The start of the row's values, as SQL. */
  readonly excerpt: string;
  readonly problem: string;
}

export interface ImportedTable {
  readonly name: string;
  /** The number of rows that the database accepted. */
  readonly rows: number;
  /** Empty if the file only inserts into an existing table. */
  readonly columns: readonly ColumnReading[];
  /** Explains why rows at the end of the table are missing, or null if none are. */
  readonly notice: string | null;
  readonly skipped: readonly SkippedRow[];
}

/** How a file was read, and what was imported from it. */
export interface ImportReport extends FileReading {
  readonly fileName: string;
  readonly database: string;
  readonly tables: readonly ImportedTable[];
  readonly warnings: readonly string[];
  /** Imports the file again with these answers added to the earlier ones, replacing its tables. */
  importAgain(options: ReadingOptions): Promise<void>;
}
