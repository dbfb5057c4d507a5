import { ok, type Result } from '../../engine/result.ts';
import type { PageNo, Row, TxnId, Value } from '../ids.ts';
import type { CatalogBody } from '../pages/page.ts';
import type { Explain, QueryResult } from '../statements/statement.ts';
import type { Table } from '../statements/table.ts';
import { findTable } from './plan.ts';
import type { Damage, GetPage, Miss } from './read-view.ts';
import { type KeyRange, type LeafRows, rowsFrom } from './tree.ts';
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
export interface Survey {
  readonly table: Table;
  /** What is still to be gone through; null at the end. */
  readonly rest: KeyRange | null;
  readonly pages: readonly VisitedPage[];
  /** Pages that had to be fetched. */
  readonly fetched: readonly PageNo[];
}

/** The part of a WHERE that concerns the key says which pages are looked at. */
export function startSurvey(
  { of }: Explain,
  catalog: CatalogBody,
  database: string | null,
): Result<Survey> {
  const table = findTable(catalog, of.table, database);
  if (!table.ok) return table;
  const where = planWhere(table.value, of.where);
  if (!where.ok) return where;
  return ok({ table: table.value, rest: where.value.range, pages: [], fetched: [] });
}

/** A survey after one leaf more, or stopped at a page that is not at hand. */
export function surveyOn(
  survey: Survey,
  range: KeyRange,
  getPage: GetPage,
): { readonly survey: Survey; readonly stop: Miss | Damage | null } {
  const leaf = rowsFrom(getPage, survey.table, range);
  if (leaf.kind === 'damage') return { survey, stop: leaf };
  if (leaf.kind === 'miss') {
    return { survey: { ...survey, fetched: [...survey.fetched, leaf.page] }, stop: leaf };
  }
  const visited = newOn(leaf, survey);
  const last = survey.pages.at(-1);
  const [again] = visited;
  const pages =
    last !== undefined && again !== undefined && last.page === again.page
      ? [...survey.pages.slice(0, -1), together(last, again)]
      : [...survey.pages, ...visited];
  return { survey: { ...survey, rest: leaf.rest, pages }, stop: null };
}

/** A leaf that has rows of two ranges, as IN makes them. */
const together = (before: VisitedPage, { rows, transaction }: VisitedPage): VisitedPage => ({
  ...before,
  rows: (before.rows ?? 0) + (rows ?? 0),
  transaction:
    before.transaction === null ? transaction : Math.max(before.transaction, transaction ?? 0),
});

/** Pages on the way to a leaf that earlier leaves have not led over. */
function newOn({ path, rows }: LeafRows, { pages, fetched }: Survey): readonly VisitedPage[] {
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
      transaction: newest(liveRows),
      readFrom: readFrom(no),
    },
  ];
}

const newest = (rows: readonly Row[]): TxnId | null =>
  rows.length === 0 ? null : Math.max(...rows.map(({ txn }) => txn));

export const resultOfSurvey = ({ pages }: Survey): QueryResult => ({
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
