import type { Value } from '../ids.ts';
import type { VisitedPage } from './explain.ts';

/** Converts the rows of an EXPLAIN result back into `VisitedPage` values. */
export const parseExplainRows = (rows: readonly (readonly Value[])[]): readonly VisitedPage[] =>
  rows.map(([page, kind, found, transaction, readFrom]) => ({
    page: Number(page),
    kind: kind === 'branch' ? 'branch' : 'leaf',
    rows: found === null ? null : Number(found),
    transaction: transaction === null ? null : Number(transaction),
    readFrom: readFrom === 'storage' ? 'storage' : 'cache',
  }));
