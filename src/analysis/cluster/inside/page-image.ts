/** Turns a page of any kind into lines of text, and finds the line that a redo record changes. */

import type { Row } from '../../../sim/database/ids.ts';
import { pageIndexesInBitmap } from '../../../sim/database/pages/layout.ts';
import type { Page } from '../../../sim/database/pages/page.ts';
import {
  rowOfKey,
  showKey,
  showValue,
  tableOfValues,
} from '../../../sim/database/statements/stored-types.ts';
import { plural } from '../../../text/format.ts';
import { bareWord } from '../../../text/word.ts';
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
function rowText({ values, deleted }: Row, format = (value: string) => value): string {
  if (deleted) return '(deleted)';
  const table = tableOfValues(values);
  const texts = values.map((value, column) => format(showValue(table, column, value)));
  return texts.toSpliced(table?.key ?? 0, 1).join(' ');
}

export const rowLine = (row: Row): PageLine =>
  line(showKey(row.key, row.values), rowText(row, bareWord));

function pageLines({ body }: Page): readonly PageLine[] {
  switch (body.kind) {
    case 'leaf':
      return body.rows.map(rowLine);
    case 'branch':
      return body.children.map((child) =>
        line(showKey(child.from ?? 'first', rowOfKey(child)), `page ${child.page}`),
      );
    case 'undo':
      return [
        ...body.entries.slice(-MAX_UNDO_LINES).map((entry) => {
          const { key, before, txn, nth } = entry;
          const text = before ? `was ${rowLine(before).text}` : 'did not exist';
          return line(showKey(key, before?.values ?? rowOfKey(entry)), text, `${txn}.${nth}`);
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
