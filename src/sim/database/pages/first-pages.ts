import type { Lsn, PageNo, Row } from '../ids.ts';
import PAGES from './first-pages.json' with { type: 'json' };
import type { VolumeLayout } from './layout.ts';
import type { Page, PageBody } from './page.ts';

/**
 * A page as stored in `first-pages.json`. A leaf stores only an index range into the table's rows.
 */
export type PrebuiltPage =
  | { readonly no: PageNo; readonly rows: readonly [from: number, to: number] }
  | { readonly no: PageNo; readonly body: PageBody };

const PREBUILT_PAGES = PAGES as Readonly<Record<string, readonly PrebuiltPage[]>>;

/** Returns the key of a layout in `first-pages.json`. */
export const layoutKey = ({ groups, pagesPerGroup }: VolumeLayout): string =>
  `${groups} ${pagesPerGroup}`;

/**
 * Returns the prebuilt pages of the default volume, or undefined if there are none for this layout.
 */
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
