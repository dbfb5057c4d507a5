import type {
  PageDisplay,
  PageRowDisplay,
} from '../../../graphics/scene/lesson-diagrams/page-rows.ts';
import type { SegmentPageView } from '../../../sim/aurora/view/view-segment-contents.ts';
import type { Lsn, PageNo, Row } from '../../../sim/database/ids.ts';
import { applyDelta } from '../../../sim/database/pages/delta.ts';
import { pageIndexesInBitmap } from '../../../sim/database/pages/layout.ts';
import type { Page } from '../../../sim/database/pages/page.ts';
import { plural } from '../../../text/format.ts';

/** A record of a page, and the line that it wrote; null where nothing of that is to be seen. */
export interface PageChange {
  readonly lsn: Lsn;
  readonly line: number | null;
  /** It is on the page that was made; until then the log alone has it. */
  readonly isApplied: boolean;
}

/** A page in words, and which change wrote what. */
export interface PageDescription extends PageDisplay {
  readonly no: PageNo;
  /** It belongs to a table, and no other part of the database. */
  readonly hasRows: boolean;
  readonly changes: readonly PageChange[];
}

interface PageEntry {
  /** The same line has the same one before and after a change. */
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

/** What a page keeps, line by line. */
function pageEntries({ body }: Page): readonly PageEntry[] {
  const line = (id: string, key: string, text: string, isDeleted = false): PageEntry => ({
    ...{ id, key, text, isDeleted },
  });
  switch (body.kind) {
    case 'leaf':
      return body.rows.map((row) => {
        const key = String(row.key);
        return line(key, key, rowText(row), row.deleted);
      });
    case 'branch':
      return body.children.map(({ from, page }) => {
        const key = String(from ?? 'first');
        return line(key, key, `page ${page}`);
      });
    case 'undo':
      return [
        ...body.entries.map(({ key, before }, i) =>
          line(`entry ${i}`, String(key), before ? `was ${rowText(before)}` : 'did not exist'),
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

/** The line that each record wrote, in order; of several, the first. */
function entryIdsByRecord({ stored, laterRecords }: SegmentPageView): readonly (string | null)[] {
  let page = stored;
  return laterRecords.map(({ lsn, delta }) => {
    const before = new Map(pageEntries(page).map((line) => [line.id, line]));
    page = applyDelta(page, page.no, lsn, delta);
    if (delta.kind === 'put-row') return String(delta.row.key);
    return pageEntries(page).find((line) => !isSameEntry(before.get(line.id), line))?.id ?? null;
  });
}

/** Where not all have room, those that changed, and else the last. */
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

/** A page as it is to be read, with `maxLines` lines. */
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
    state: materialized.lsn > stored.lsn ? 'made' : isRequested ? 'asked' : 'stored',
    changes,
  };
}
