import type { Key, Row, UndoPointer, Value } from '../../database/ids.ts';
import type {
  ChildPointer,
  Page,
  TxnEndMark,
  UndoEntry,
  UndoRecords,
} from '../../database/pages/page.ts';
import { undoChainPages } from '../../database/pages/undo-chain.ts';
import { rememberTable, tableOfValues } from '../../database/statements/stored-types.ts';
import type { DatabaseEntry, DroppedTree } from '../../database/statements/table.ts';
import { finalizeHash, hashText, mixHash } from '../../engine/random/keyed-random.ts';

/**
 * True if `block` has the same checksum as the page that was originally written. Pages are
 * immutable and corruption creates a new object, so checksums are computed only if the two are
 * different objects.
 */
export const checksumMatches = (block: Page, written: Page): boolean =>
  block === written || pageChecksum(block) === pageChecksum(written);

/**
 * Returns a 32-bit checksum of the page's number, LSN and contents (SIGMOD'17 §3.3 step 8:
 * "periodically validate CRC codes on pages").
 */
export const pageChecksum = (page: Page): number =>
  finalizeHash(mixBody(mixNumber(mixNumber(0, page.no), page.lsn), page));

function mixBody(hash: number, { body }: Page): number {
  switch (body.kind) {
    case 'free':
      return mixHash(hash, 1);
    case 'leaf':
      return body.rows.reduce(
        mixRow,
        body.schema ? mixText(hash, JSON.stringify(body.schema)) : mixHash(hash, 2),
      );
    case 'branch':
      return body.children.reduce(mixChild, mixNumber(mixHash(hash, 3), body.level));
    case 'undo':
      return undoChainPages(body).reduce(mixUndoRecords, mixHash(hash, 4));
    case 'space':
      return mixNumber(mixHash(hash, 5), body.used);
    case 'catalogue':
      return mixDroppedTrees(
        body.databases.reduce(mixDatabase, mixNumber(mixHash(hash, 6), body.openGroups)),
        body.dropped ?? [],
      );
  }
}

/** Mixes in the low and high halves of an integer of up to 53 bits. */
const mixNumber = (hash: number, number: number): number =>
  mixHash(mixHash(hash, number | 0), Math.floor(number / 0x1_0000_0000));

function mixText(hash: number, text: string): number {
  let next = mixHash(hash, text.length);
  for (let i = 0; i < text.length; i++) next = mixHash(next, text.charCodeAt(i));
  return next;
}

function mixValue(hash: number, value: Value): number {
  if (value === null) return mixHash(hash, 7);
  return Number.isInteger(value) ? mixNumber(hash, Number(value)) : mixText(hash, String(value));
}

const mixKey = (hash: number, key: Key | null): number => mixValue(hash, key);

function mixUndoPointer(hash: number, pointer: UndoPointer | null): number {
  return pointer === null ? mixHash(hash, 8) : mixHash(mixNumber(hash, pointer.page), pointer.slot);
}

function mixRow(hash: number, row: Row): number {
  let next = mixUndoPointer(mixNumber(mixKey(hash, row.key), row.txn), row.undo);
  next = mixHash(next, row.deleted ? 1 : 0);
  for (const value of row.values) next = mixValue(next, value);
  return next;
}

const mixChild = (hash: number, { from, page }: ChildPointer): number =>
  mixNumber(mixKey(hash, from), page);

const mixUndoRecords = (hash: number, { entries, ends }: UndoRecords): number =>
  ends.reduce(mixEndMark, entries.reduce(mixUndoEntry, hash));

function mixUndoEntry(hash: number, entry: UndoEntry): number {
  let next = mixNumber(mixNumber(hash, entry.txn), entry.root);
  next = mixNumber(mixHash(mixKey(next, entry.key), entry.nth), entry.home);
  next = mixHash(mixUndoPointer(next, entry.previous), entry.deletes ? 1 : 0);
  return entry.before === null ? mixHash(next, 9) : mixRow(next, entry.before);
}

const mixEndMark = (hash: number, { txn, lsn, outcome }: TxnEndMark): number =>
  mixHash(mixNumber(mixNumber(hash, txn), lsn), outcome === 'committed' ? 1 : 0);

/**
 * Hashes the entry's JSON form, which is adequate because the catalog is deeply nested but rarely
 * changes.
 */
const mixDatabase = (hash: number, database: DatabaseEntry): number =>
  mixHash(hash, hashText(JSON.stringify(database)));

const mixDroppedTrees = (hash: number, dropped: readonly DroppedTree[]): number =>
  dropped.reduce((sum, { root, txn }) => mixNumber(mixNumber(sum, root), txn), hash);

/**
 * Returns a copy of the page with one bit flipped, as a failing disk might produce. The copy
 * differs in one place only and is still a well-formed page.
 */
export function withFlippedBit(page: Page): Page {
  const { no, lsn, body } = page;
  switch (body.kind) {
    case 'leaf': {
      const [first, ...rest] = body.rows;
      if (first === undefined) return { no, lsn, body: { kind: 'free' } };
      return { no, lsn, body: { ...body, rows: [corruptRow(first), ...rest] } };
    }
    case 'space':
      return { no, lsn, body: { kind: 'space', used: body.used ^ (1 << 7) } };
    case 'undo': {
      const [first, ...rest] = body.entries;
      if (first === undefined) return { no, lsn, body: { kind: 'space', used: 1 } };
      const entries = [{ ...first, nth: first.nth ^ 1 }, ...rest];
      return { no, lsn, body: { ...body, entries } };
    }
    case 'branch':
      return { no, lsn, body: { ...body, level: body.level ^ 4 } };
    case 'catalogue':
      return { no, lsn, body: { ...body, openGroups: body.openGroups ^ 1 } };
    case 'free':
      return { no, lsn, body: { kind: 'space', used: 1 } };
  }
}

/**
 * Alters the row's last column. If the key is the only column, it alters the transaction ID
 * instead.
 */
function corruptRow(row: Row): Row {
  const last = row.values.length - 1;
  const value = row.values[last];
  if (last < 1) return { ...row, txn: row.txn ^ 1 };
  const flipped = typeof value === 'string' && value.length > 0 ? flipFirstCharBit(value) : 'x';
  const values = row.values.with(last, typeof value === 'number' ? value ^ 1 : flipped);
  return { ...row, values: rememberTable(values, tableOfValues(row.values)) };
}

const flipFirstCharBit = (text: string): string =>
  String.fromCharCode(text.charCodeAt(0) ^ 1) + text.slice(1);
