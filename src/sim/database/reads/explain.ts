import { ok, type Result } from '../../engine/result.ts';
import type { PageNo, Row, TxnId } from '../ids.ts';
import type { CatalogBody } from '../pages/page.ts';
import type { Explain, QueryResult } from '../statements/statement.ts';
import type { Table } from '../statements/table.ts';
import { findTable } from './catalog-lookup.ts';
import type { GetPage, PageCorruption, PageMiss } from './read-view.ts';
import { type KeyRange, type LeafRows, readLeafRows } from './tree.ts';
import { planWhere } from './where.ts';

/** A page on the path from a table's root to the rows that a statement scans. */
export interface VisitedPage {
  readonly page: PageNo;
  readonly kind: 'branch' | 'leaf';
  /** The number of rows scanned in a leaf, or null for a branch page. */
  readonly rows: number | null;
  /**
   * The newest transaction that wrote one of the scanned rows, or null if there are no such rows.
   */
  readonly transaction: TxnId | null;
  /** Whether the page was already in the buffer cache or had to be fetched from storage. */
  readonly readFrom: 'cache' | 'storage';
}

const COLUMNS = ['page', 'kind', 'rows', 'transaction', 'read_from'];

/** The state of an EXPLAIN in progress. Like any other read, it pins no pages in the cache. */
export interface ExplainScan {
  readonly table: Table;
  /** The key ranges left to scan, or null when the scan is complete. */
  readonly rest: KeyRange | null;
  readonly pages: readonly VisitedPage[];
  /** The pages that were fetched from storage. */
  readonly fetched: readonly PageNo[];
}

/**
 * Starts an EXPLAIN. Only the WHERE conditions on the primary key determine which pages it visits.
 */
export function startExplainScan(
  { of }: Explain,
  catalog: CatalogBody,
  database: string | null,
): Result<ExplainScan> {
  const table = findTable(catalog, of.table, database);
  if (!table.ok) return table;
  const where = planWhere(table.value, of.where);
  if (!where.ok) return where;
  return ok({ table: table.value, rest: where.value.range, pages: [], fetched: [] });
}

/** Advances the scan by one leaf. `stop` is set if a page is uncached or corrupt. */
export function stepExplainScan(
  scan: ExplainScan,
  range: KeyRange,
  getPage: GetPage,
): { readonly scan: ExplainScan; readonly stop: PageMiss | PageCorruption | null } {
  const leaf = readLeafRows(getPage, scan.table, range);
  if (leaf.kind === 'corruption') return { scan, stop: leaf };
  if (leaf.kind === 'miss') {
    return { scan: { ...scan, fetched: [...scan.fetched, leaf.page] }, stop: leaf };
  }
  const visited = newlyVisitedPages(leaf, scan);
  const last = scan.pages.at(-1);
  const [firstVisited] = visited;
  const pages =
    last !== undefined && firstVisited !== undefined && last.page === firstVisited.page
      ? [...scan.pages.slice(0, -1), mergeLeafVisits(last, firstVisited)]
      : [...scan.pages, ...visited];
  return { scan: { ...scan, rest: leaf.rest, pages }, stop: null };
}

/**
 * Merges two visits to the same leaf, which occur when it overlaps several key ranges (as with IN).
 */
const mergeLeafVisits = (before: VisitedPage, { rows, transaction }: VisitedPage): VisitedPage => ({
  ...before,
  rows: (before.rows ?? 0) + (rows ?? 0),
  transaction:
    before.transaction === null ? transaction : Math.max(before.transaction, transaction ?? 0),
});

/** Returns the leaf, preceded by the branch pages on its path that the scan has not listed yet. */
function newlyVisitedPages(
  { path, rows }: LeafRows,
  { pages, fetched }: ExplainScan,
): readonly VisitedPage[] {
  const readFrom = (page: PageNo) => (fetched.includes(page) ? 'storage' : 'cache');
  const branches = path.branches.filter(({ no }) => pages.every(({ page }) => page !== no));
  const liveRows = rows.filter(({ deleted }) => !deleted);
  const { no } = path.leaf;
  return [
    ...branches.map(
      ({ no }): VisitedPage => ({
        page: no,
        kind: 'branch',
        rows: null,
        transaction: null,
        readFrom: readFrom(no),
      }),
    ),
    {
      page: no,
      kind: 'leaf',
      rows: liveRows.length,
      transaction: newestTxn(liveRows),
      readFrom: readFrom(no),
    },
  ];
}

const newestTxn = (rows: readonly Row[]): TxnId | null =>
  rows.length === 0 ? null : Math.max(...rows.map(({ txn }) => txn));

export const explainResult = ({ pages }: ExplainScan): QueryResult => ({
  kind: 'rows',
  columns: COLUMNS,
  rows: pages.map(({ page, kind, rows, transaction, readFrom }) => [
    page,
    kind,
    rows,
    transaction,
    readFrom,
  ]),
});
