/** What every layout is reduced to, before the values in its cells are interpreted. */
import type { NodeName } from '../edited-log.ts';
import type { Line } from './lines.ts';
import type { Cell } from './values.ts';

/** `mtr` and `transaction` identify the mini-transaction or the transaction of a record. */
export type Field = 'lsn' | 'group' | 'end' | 'mtr' | 'transaction' | 'copies' | 'note' | NodeName;

/** A field is absent if the table has no place for it, and empty if its cell is blank. */
export type WrittenRecord = Readonly<Partial<Record<Field, Cell>>> & {
  readonly lsn: Cell;
  readonly heading: Cell | undefined;
};

export interface WrittenTable {
  readonly layout:
    | 'a row per record'
    | 'a row per node'
    | 'a list of held records per node'
    | 'a list of missing records per node'
    | 'an SCL per node';
  readonly records: readonly WrittenRecord[];
  /** The table's names for the nodes, in the order of `NODES`. It is empty if there are none. */
  readonly nodeNames: readonly string[];
  /** The header and the rows. */
  readonly lines: readonly Line[];
  /** Other lines that say what the rows mean, such as “Missing records:”. */
  readonly titles?: readonly Line[];
  /** What the summary must add about this table. */
  readonly notices?: readonly string[];
  /** The names of the columns that have no effect on the log. */
  readonly skippedColumns: readonly string[];
}
