import type { Lsn, PageNo, Row } from '../ids.ts';
import PAGES from './first-pages.json' with { type: 'json' };
import type { VolumeLayout } from './layout.ts';
import type { Page, PageBody } from './page.ts';

/** A page as it is kept: of a leaf only where its rows begin and end among those of the table. */
export type PrebuiltPage =
  | { readonly no: PageNo; readonly rows: readonly [from: number, to: number] }
  | { readonly no: PageNo; readonly body: PageBody };

const PREBUILT_PAGES = PAGES as Readonly<Record<string, readonly PrebuiltPage[]>>;

/** What a layout is kept by. */
export const layoutKey = ({ groups, pagesPerGroup }: VolumeLayout): string =>
  `${groups} ${pagesPerGroup}`;

/** The pages that the default table's rows lie in, where they are kept as data: in the usual layouts. */
export const loadPrebuiltPages = (
  layout: VolumeLayout,
  lsn: Lsn,
  rows: readonly Row[],
): readonly Page[] | undefined =>
  PREBUILT_PAGES[layoutKey(layout)]?.map((page) => ({
    no: page.no,
    lsn,
    body: 'rows' in page ? { kind: 'leaf', rows: rows.slice(...page.rows) } : page.body,
  }));
