import type { Row } from '../ids.ts';
import type { TableSchema } from './schema.ts';
import { rememberTable, tableOfValues } from './stored-types.ts';

/** Appends the fill values of any columns that were added after the row was written. */
export const padRowToSchema = (row: Row, schema: TableSchema | undefined): Row =>
  schema && row.values.length < schema.fill.length
    ? {
        ...row,
        values: rememberTable(
          [...row.values, ...schema.fill.slice(row.values.length)],
          tableOfValues(schema.fill),
        ),
      }
    : row;
