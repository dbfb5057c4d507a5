import { ok, type Result } from '../../engine/result.ts';
import type { PageNo, Row, TxnId, Value } from '../ids.ts';
import type { CatalogBody } from '../pages/page.ts';
import type { Explain, QueryResult } from '../statements/statement.ts';
import type { Table } from '../statements/table.ts';
import { findTable } from './catalog-lookup.ts';
import type { GetPage, PageCorruption, PageMiss } from './read-view.ts';
import { type KeyRange, type LeafRows, readLeafRows } from './tree.ts';
import { planWhere } from './where.ts';

/** A page on the way from a table's root to the rows that a statement looks at. */
export interface VisitedPage {
  readonly page: PageNo;
  readonly kind: 'branch' | 'leaf';
  /** Rows of a leaf that the statement looks at. */
  readonly rows: number | null;
  /** Who wrote the newest of them; null where there is none. */
  readonly transaction: TxnId | null;
  /** Whether the instance had the page, or asked storage for it. */
  readonly readFrom: 'cache' | 'storage';
}

const COLUMNS = ['page', 'kind', 'rows', 'transaction', 'read_from'];

/** A search for pages under way: like any read it holds none of them. */
export interface ExplainScan {
  readonly table: Table;
  /** What is still to be gone through; null at the end. */
  readonly rest: KeyRange | null;
  readonly pages: readonly VisitedPage[];
  /** Pages that had to be fetched. */
  readonly fetched: readonly PageNo[];
}

/** The part of a WHERE that concerns the key says which pages are looked at. */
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

/** A survey after one leaf more, or stopped at a page that is not at hand. */
export function stepExplainScan(
  scan: ExplainScan,
  range: KeyRange,
  getPage: GetPage,
): { readonly scan: ExplainScan; readonly stop: PageMiss | PageCorruption | null } {
  const leaf = readLeafRows(getPage, scan.table, range);
  if (leaf.kind === 'damage') return { scan, stop: leaf };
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

/** A leaf that has rows of two ranges, as IN makes them. */
const mergeLeafVisits = (before: VisitedPage, { rows, transaction }: VisitedPage): VisitedPage => ({
  ...before,
  rows: (before.rows ?? 0) + (rows ?? 0),
  transaction:
    before.transaction === null ? transaction : Math.max(before.transaction, transaction ?? 0),
});

/** Pages on the way to a leaf that earlier leaves have not led over. */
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

/** The pages that an answer tells of. */
export const parseExplainRows = (rows: readonly (readonly Value[])[]): readonly VisitedPage[] =>
  rows.map(([page, kind, found, transaction, readFrom]) => ({
    page: Number(page),
    kind: kind === 'branch' ? 'branch' : 'leaf',
    rows: found === null ? null : Number(found),
    transaction: transaction === null ? null : Number(transaction),
    readFrom: readFrom === 'storage' ? 'storage' : 'cache',
  }));
