import { formatCount, formatList, plural } from '../../../text/format.ts';
import type { Row, Value } from '../ids.ts';
import { rowOfKey, showKey } from '../statements/stored-types.ts';
import { catalogDeltaBytes, describeCatalogDelta } from './catalog-delta.ts';
import type { PageDelta } from './delta.ts';
import { pageIndexesInBitmap } from './layout.ts';
import { NUMBER_BYTES, PAGE_BYTES, type UndoEntry } from './page.ts';

const RECORD_HEADER_BYTES = 50;
const ROW_HEADER_BYTES = 20;
const MAX_DESCRIPTION_LENGTH = 60;

/** Describes a change in at most 60 characters, for example "row 123 written". */
export function describeDelta(delta: PageDelta): string {
  const text = deltaText(delta);
  return text.length <= MAX_DESCRIPTION_LENGTH
    ? text
    : `${text.slice(0, MAX_DESCRIPTION_LENGTH - 1)}…`;
}

function deltaText(delta: PageDelta): string {
  switch (delta.kind) {
    case 'put-row':
      return `row ${showKey(delta.row.key, delta.row.values)} ${delta.row.deleted ? 'marked as deleted' : 'written'}`;
    case 'remove-row':
      return `row ${showKey(delta.key, rowOfKey(delta))} removed`;
    case 'format-leaf':
      return `new leaf page with ${formatCount(delta.rows.length, 'row')}`;
    case 'format-branch':
      return `new branch page with ${formatCount(delta.children.length, 'child', 'children')}`;
    case 'cut-from':
      return `page split at key ${showKey(delta.key, rowOfKey(delta))}`;
    case 'add-child':
      return `child page ${delta.child.page} linked at ${delta.child.from === null ? 'the lowest key' : `key ${showKey(delta.child.from, rowOfKey(delta.child))}`}`;
    case 'format-space':
      return 'new free-space map';
    case 'use-page':
      return `page ${delta.index} of the protection group allocated`;
    case 'append-undo':
      return `${undoEntryText(delta.entry)}${delta.newPage ? ', on a new undo page' : ''}`;
    case 'end':
      return `transaction ${delta.txn} ${delta.outcome === 'committed' ? 'committed' : 'rolled back'}`;
    case 'reset-undo':
      return 'undo page emptied';
    case 'touch':
      return 'placeholder change';
    case 'upgrade-leaf':
      return `rows upgraded to schema version ${delta.schema.version}`;
    case 'free-pages':
      return `${plural(pageIndexesInBitmap(delta.freed).length, 'page')} ${formatList(pageIndexesInBitmap(delta.freed).map(String))} of the protection group freed`;
    default:
      return describeCatalogDelta(delta);
  }
}

const undoEntryText = (entry: UndoEntry): string =>
  entry.before === null
    ? `undo record for new row ${showKey(entry.key, rowOfKey(entry))}`
    : `undo record with the old row ${showKey(entry.key, entry.before.values)}`;

/**
 * Returns the nominal size in bytes of the redo record for `delta`, including a header of about 50
 * bytes. The payload is capped at the size of a page.
 */
export function deltaBytes(delta: PageDelta): number {
  return RECORD_HEADER_BYTES + Math.min(PAGE_BYTES, payloadBytes(delta));
}

function payloadBytes(delta: PageDelta): number {
  switch (delta.kind) {
    case 'put-row':
      return rowBytes(delta.row);
    case 'append-undo':
      return 3 * NUMBER_BYTES + valueBytes(delta.entry.key) + rowBytes(delta.entry.before);
    case 'format-leaf':
      return delta.rows.reduce((sum, row) => sum + rowBytes(row), 0);
    case 'format-branch':
      return delta.children.reduce((sum, { from }) => sum + NUMBER_BYTES + valueBytes(from), 0);
    case 'remove-row':
    case 'cut-from':
      return valueBytes(delta.key);
    case 'add-child':
      return NUMBER_BYTES + valueBytes(delta.child.from);
    case 'upgrade-leaf':
      return delta.schema.fill.reduce<number>(
        (sum, value) => sum + valueBytes(value),
        NUMBER_BYTES,
      );
    case 'format-space':
    case 'use-page':
    case 'end':
    case 'reset-undo':
    case 'touch':
    case 'free-pages':
      return NUMBER_BYTES;
    default:
      return catalogDeltaBytes(delta);
  }
}

const valueBytes = (value: Value): number =>
  typeof value === 'string' ? value.length + 1 : NUMBER_BYTES;

function rowBytes(row: Row | null): number {
  if (row === null) return 0;
  return row.values.reduce<number>((sum, value) => sum + valueBytes(value), ROW_HEADER_BYTES);
}
