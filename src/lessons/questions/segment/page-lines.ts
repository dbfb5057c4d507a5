import type {
  PageDisplay,
  PageRowDisplay,
} from '../../../graphics/scene/lesson-diagrams/page-rows.ts';
import type { SegmentPageView } from '../../../sim/aurora/view/view-segment-contents.ts';
import { displayKey, withDisplayKey } from '../../../sim/database/collation.ts';
import type { Lsn, PageNo, Row } from '../../../sim/database/ids.ts';
import { applyDelta } from '../../../sim/database/pages/delta.ts';
import { pageIndexesInBitmap } from '../../../sim/database/pages/layout.ts';
import type { Page } from '../../../sim/database/pages/page.ts';
import { plural } from '../../../text/format.ts';

/**
 * A redo record for a page. `line` is the index of the line that it changed, or null if that line
 * is not displayed.
 */
export interface PageChange {
  readonly lsn: Lsn;
  readonly line: number | null;
  /**
   * True if the record has been applied to the reconstructed page, and false while it is only in
   * the log.
   */
  readonly isApplied: boolean;
}

/** A page's contents as lines of text, with the redo records that changed them. */
export interface PageDescription extends PageDisplay {
  readonly no: PageNo;
  /** True for a leaf page, which holds table rows. */
  readonly hasRows: boolean;
  readonly changes: readonly PageChange[];
}

interface PageEntry {
  /** Identifies the line across versions of the page. */
  readonly id: string;
  readonly key: string;
  readonly text: string;
  readonly isDeleted: boolean;
}

const rowText = ({ key, values }: Row): string =>
  values
    .filter((value) => value !== key)
    .map((value) => value ?? '·')
    .join(' ');

/** Converts a page's contents to display lines. */
function pageEntries({ body }: Page): readonly PageEntry[] {
  const line = (id: string, key: string, text: string, isDeleted = false): PageEntry => ({
    ...{ id, key, text, isDeleted },
  });
  switch (body.kind) {
    case 'leaf':
      return body.rows.map(withDisplayKey).map((row) => {
        const key = String(row.key);
        return line(key, key, rowText(row), row.deleted);
      });
    case 'branch':
      return body.children.map(({ from, page }) => {
        const key = String(displayKey(from ?? 'first'));
        return line(key, key, `page ${page}`);
      });
    case 'undo':
      return [
        ...body.entries.map(({ key, before }, i) =>
          line(
            `entry ${i}`,
            String(displayKey(key, before?.values)),
            before ? `was ${rowText(withDisplayKey(before))}` : 'did not exist',
          ),
        ),
        ...body.ends.map(({ txn, outcome }) =>
          line(`end ${txn}`, `${txn}`, outcome === 'committed' ? 'committed' : 'rolled back'),
        ),
      ];
    case 'catalogue':
      return body.databases.map(({ name, tables }) =>
        line(name, name, tables.map((table) => table.name).join(', ')),
      );
    case 'space': {
      const used = pageIndexesInBitmap(body.used).length;
      return [line('taken', String(used), plural(used, 'page in use', 'pages in use'))];
    }
    case 'free':
      return [];
  }
}

const TITLE_SUFFIX_BY_KIND: Readonly<Record<Page['body']['kind'], string>> = {
  leaf: '',
  branch: ': index',
  undo: ': undo log',
  catalogue: ': catalog',
  space: ': space map',
  free: ': empty',
};

const isSameEntry = (a: PageEntry | undefined, b: PageEntry): boolean =>
  a !== undefined && a.text === b.text && a.isDeleted === b.isDeleted;

/**
 * Returns, for each redo record after the stored page, the id of the first line that it changes, or
 * null if it changes none.
 */
function entryIdsByRecord({ stored, laterRecords }: SegmentPageView): readonly (string | null)[] {
  let page = stored;
  return laterRecords.map(({ lsn, delta }) => {
    const before = new Map(pageEntries(page).map((line) => [line.id, line]));
    page = applyDelta(page, page.no, lsn, delta);
    if (delta.kind === 'put-row') return String(withDisplayKey(delta.row).key);
    return pageEntries(page).find((line) => !isSameEntry(before.get(line.id), line))?.id ?? null;
  });
}

/**
 * Selects at most `maxLines` lines, preferring changed lines and then the last lines of the page.
 */
function selectVisibleEntries(
  lines: readonly PageEntry[],
  writtenIds: readonly (string | null)[],
  maxLines: number,
): readonly PageEntry[] {
  if (lines.length <= maxLines) return lines;
  const rank = (line: PageEntry, i: number): number =>
    (writtenIds.includes(line.id) ? lines.length : 0) + i;
  const ranks = lines.map(rank).toSorted((a, b) => b - a);
  return lines.filter((line, i) => rank(line, i) >= (ranks[maxLines - 1] ?? 0));
}

/** Describes a page for display, in at most `maxLines` lines. */
export function describePageContents(
  page: SegmentPageView,
  isRequested: boolean,
  maxLines: number,
): PageDescription {
  const { no, stored, laterRecords, materialized } = page;
  const before = new Map(pageEntries(stored).map((line) => [line.id, line]));
  const writtenIds = entryIdsByRecord(page);
  const lines = selectVisibleEntries(pageEntries(materialized), writtenIds, maxLines);
  const changes = laterRecords.map(({ lsn }, i): PageChange => {
    const line = lines.findIndex(({ id }) => id === writtenIds[i]);
    return { lsn, line: line < 0 ? null : line, isApplied: lsn <= materialized.lsn };
  });
  return {
    no,
    hasRows: materialized.body.kind === 'leaf',
    title: `page ${no}${TITLE_SUFFIX_BY_KIND[materialized.body.kind]}`,
    lines: lines.map((line, i): PageRowDisplay => {
      const old = before.get(line.id);
      return {
        ...line,
        isNew: changes.some((change) => change.isApplied && change.line === i),
        oldText: old && old.text !== line.text ? old.text : null,
      };
    }),
    state: materialized.lsn > stored.lsn ? 'materialized' : isRequested ? 'requested' : 'stored',
    changes,
  };
}
