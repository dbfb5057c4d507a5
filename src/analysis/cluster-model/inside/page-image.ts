/** Turns a page of any kind into lines of text, and finds the line that a redo record changes. */

import { displayKey, withDisplayKey } from '../../../sim/database/collation.ts';
import type { Row } from '../../../sim/database/ids.ts';
import { pageIndexesInBitmap } from '../../../sim/database/pages/layout.ts';
import type { Page } from '../../../sim/database/pages/page.ts';
import { plural } from '../../../text/format.ts';
import { isolateWord } from '../../../text/word.ts';
import type { RowAddress } from '../../requests/row/row-value.ts';
import type { PageImage, PageLine } from '../interior-model.ts';

const KIND_NAMES: Readonly<Record<Page['body']['kind'], string>> = {
  leaf: '',
  branch: 'index',
  undo: 'undo',
  catalogue: 'catalog',
  space: 'space map',
  free: 'unused',
};

/** An undo page can hold far more entries than a picture has room for. */
const MAX_UNDO_LINES = 12;

export const pageKind = ({ body }: Page): string => KIND_NAMES[body.kind];

const line = (key: string, text: string, id = key): PageLine => ({ id, key, text });

/** Returns a row's values without its key. */
export function rowText(row: Row, format = (value: string) => value): string {
  const { key, values, deleted } = withDisplayKey(row);
  const others = values.toSpliced(values.indexOf(key), values.includes(key) ? 1 : 0);
  return deleted ? '(deleted)' : others.map((value) => format(`${value ?? 'NULL'}`)).join(' ');
}

export const rowLine = (row: Row): PageLine =>
  line(`${withDisplayKey(row).key}`, rowText(row, isolateWord));

/** Returns the ID of a row's line. A text key is shown as it was typed, which only the row records. */
export function lineIdOf({ key }: RowAddress, rows: readonly Row[]): string {
  return `${displayKey(key, rows.find((row) => row.key === key)?.values)}`;
}

function pageLines({ body }: Page): readonly PageLine[] {
  switch (body.kind) {
    case 'leaf':
      return body.rows.map(rowLine);
    case 'branch':
      return body.children.map(({ from, page }) =>
        line(`${displayKey(from ?? 'first')}`, `page ${page}`),
      );
    case 'undo':
      return [
        ...body.entries.slice(-MAX_UNDO_LINES).map(({ key, before, txn, nth }) => {
          const text = before ? `was ${rowLine(before).text}` : 'did not exist';
          return line(`${displayKey(key, before?.values)}`, text, `${txn}.${nth}`);
        }),
        ...body.ends
          .slice(-MAX_UNDO_LINES)
          .map(({ txn, outcome }) => line(`T${txn}`, outcome.replace('-', ' '))),
      ];
    case 'catalogue':
      return body.databases.map(({ name, tables }) =>
        line(name, tables.map((table) => table.name).join(', ')),
      );
    case 'space': {
      const used = pageIndexesInBitmap(body.used).length;
      return [line(`${used}`, plural(used, 'page in use', 'pages in use'), 'used')];
    }
    case 'free':
      return [];
  }
}

export const pageImage = (page: Page): PageImage => ({
  no: page.no,
  lsn: page.lsn,
  kind: pageKind(page),
  lines: pageLines(page),
});

/** Returns the first line that differs between two versions, with its old and new text. */
export function findChange(before: PageImage, after: PageImage) {
  const oldText = new Map(before.lines.map(({ id, text }) => [id, text]));
  const written = after.lines.find(({ id, text }) => oldText.get(id) !== text);
  if (written) {
    const old = oldText.get(written.id);
    return old === undefined
      ? { lineId: written.id, text: `+ ${written.text}` }
      : { lineId: written.id, oldText: old, text: written.text };
  }
  const removed = before.lines.find(({ id }) => !after.lines.some((each) => each.id === id));
  return removed ? { lineId: removed.id, text: 'removed' } : null;
}
