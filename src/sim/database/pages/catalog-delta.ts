import type { PageNo, TxnId } from '../ids.ts';
import type { TableSchema } from '../statements/schema.ts';
import type { Constraint } from '../statements/table.ts';
import { type Column, type DroppedTree, isSameName, type Table } from '../statements/table.ts';
import { type CatalogBody, NUMBER_BYTES } from './page.ts';

export type CatalogDelta =
  | { readonly kind: 'open-group'; readonly group: number }
  | { readonly kind: 'add-database'; readonly name: string; readonly collation?: string }
  | { readonly kind: 'add-table'; readonly database: string; readonly table: Table }
  | {
      readonly kind: 'add-columns';
      readonly name: string;
      readonly root: PageNo;
      readonly columns: readonly Column[];
      readonly schema: TableSchema;
      readonly definedBy?: TxnId;
      /** All of the table's constraints, if they have changed. */
      readonly constraints?: readonly Constraint[];
    }
  /** Sets the next AUTO_INCREMENT value of the table with this root page. */
  | { readonly kind: 'count-to'; readonly root: PageNo; readonly next: number }
  | { readonly kind: 'mark-odd-keys'; readonly root: PageNo }
  | ({ readonly kind: 'drop-table'; readonly name: string } & DroppedTree)
  /** Replaces the table's B+tree with the empty tree rooted at `to`. */
  | ({ readonly kind: 'truncate-table'; readonly name: string; readonly to: PageNo } & DroppedTree)
  | { readonly kind: 'drop-database'; readonly name: string }
  /** Removes a dropped tree from the catalog once all its pages have been freed. */
  | { readonly kind: 'forget-tree'; readonly root: PageNo };

export function applyCatalogDelta(body: CatalogBody, delta: CatalogDelta): CatalogBody {
  switch (delta.kind) {
    case 'open-group':
      return { ...body, openGroups: Math.max(body.openGroups, delta.group + 1) };
    case 'add-database': {
      const { kind: _, ...database } = delta;
      return { ...body, databases: [...body.databases, { ...database, tables: [] }] };
    }
    case 'mark-odd-keys':
      return updateTable(body, delta.root, (table) => [{ ...table, hasOddKeys: true }]);
    case 'add-table': {
      const { database, table } = delta;
      const databases = body.databases.map((entry) =>
        isSameName(entry.name, database) ? { ...entry, tables: [...entry.tables, table] } : entry,
      );
      return { ...body, databases };
    }
    case 'add-columns':
      return updateTable(body, delta.root, (table) => [
        {
          ...table,
          columns: [...table.columns, ...delta.columns],
          schema: delta.schema,
          ...(delta.definedBy && { definedBy: delta.definedBy }),
          ...(delta.constraints && { constraints: delta.constraints }),
        },
      ]);
    case 'count-to':
      return updateTable(body, delta.root, (table) => [{ ...table, next: delta.next }]);
    case 'drop-table':
      return addDroppedTree(
        updateTable(body, delta.root, () => []),
        delta,
      );
    case 'truncate-table': {
      const { root, to, txn } = delta;
      return addDroppedTree(
        updateTable(body, root, (table) => [truncateTable(table, to, txn)]),
        delta,
      );
    }
    case 'drop-database':
      return {
        ...body,
        databases: body.databases.filter(({ name }) => !isSameName(name, delta.name)),
      };
    case 'forget-tree':
      return { ...body, dropped: (body.dropped ?? []).filter(({ root }) => root !== delta.root) };
  }
}

/**
 * Replaces the table that has this root page with the result of `change`. An empty result removes
 * the table.
 */
const updateTable = (
  body: CatalogBody,
  root: PageNo,
  change: (table: Table) => readonly Table[],
): CatalogBody => ({
  ...body,
  databases: body.databases.map((entry) => ({
    ...entry,
    tables: entry.tables.flatMap((table) => (table.root === root ? change(table) : [table])),
  })),
});

const addDroppedTree = (body: CatalogBody, { root, txn }: DroppedTree): CatalogBody => ({
  ...body,
  dropped: [...(body.dropped ?? []), { root, txn }],
});

/** Points the table at a new, empty tree and resets AUTO_INCREMENT to 1. */
const truncateTable = (table: Table, root: PageNo, txn: number): Table => ({
  ...table,
  root,
  since: txn,
  ...(table.next === undefined ? {} : { next: 1 }),
});

/** Returns a short description of the change, for display. */
export function describeCatalogDelta(delta: CatalogDelta): string {
  switch (delta.kind) {
    case 'open-group':
      return `protection group ${delta.group} added`;
    case 'add-database':
      return `database ${delta.name} created`;
    case 'add-table':
      return `table ${delta.database}.${delta.table.name} created`;
    case 'add-columns':
      return `table ${delta.name} altered to schema version ${delta.schema.version}`;
    case 'drop-table':
      return `table ${delta.name} dropped`;
    case 'truncate-table':
      return `table ${delta.name} truncated`;
    case 'drop-database':
      return `database ${delta.name} dropped`;
    case 'forget-tree':
      return `dropped B+tree at page ${delta.root} fully freed`;
    case 'mark-odd-keys':
      return 'table marked as holding keys that only a scan can compare';
    case 'count-to':
      return `next AUTO_INCREMENT value set to ${delta.next}`;
  }
}

/** Returns the nominal payload size in bytes, excluding the redo record header. */
export function catalogDeltaBytes(delta: CatalogDelta): number {
  switch (delta.kind) {
    case 'add-database':
    case 'drop-database':
      return delta.name.length;
    case 'add-table':
      return columnsBytes(delta.table.columns);
    case 'add-columns':
      return columnsBytes(delta.columns);
    case 'open-group':
    case 'forget-tree':
    case 'mark-odd-keys':
      return NUMBER_BYTES;
    case 'count-to':
    case 'drop-table':
      return 2 * NUMBER_BYTES;
    case 'truncate-table':
      return 3 * NUMBER_BYTES;
  }
}

const columnsBytes = (columns: readonly Column[]): number =>
  columns.reduce((sum, { name }) => sum + NUMBER_BYTES + name.length, 16);
