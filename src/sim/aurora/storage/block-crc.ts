import type { Key, Row, UndoPointer, Value } from '../../database/ids.ts';
import type {
  ChildPointer,
  Page,
  TxnEndMark,
  UndoEntry,
  UndoRecords,
} from '../../database/pages/page.ts';
import { undoChainPages } from '../../database/pages/undo-chain.ts';
import type { DatabaseEntry, DroppedTree } from '../../database/statements/table.ts';
import { finalizeHash, hashText, mixHash } from '../../engine/random/chance.ts';

/**
 * The check sum of a block (SIGMOD'17 §3.3 step 8: "periodically validate CRC codes on pages"): 32 bits
 * that depend on the page's number, its LSN and everything on it.
 */
export const crcOf = (page: Page): number =>
  finalizeHash(overBody(overNumber(overNumber(0, page.no), page.lsn), page));

function overBody(hash: number, { body }: Page): number {
  switch (body.kind) {
    case 'free':
      return mixHash(hash, 1);
    case 'leaf':
      return body.rows.reduce(
        overRow,
        body.schema ? overText(hash, JSON.stringify(body.schema)) : mixHash(hash, 2),
      );
    case 'branch':
      return body.children.reduce(overChild, overNumber(mixHash(hash, 3), body.level));
    case 'undo':
      return undoChainPages(body).reduce(overUndo, mixHash(hash, 4));
    case 'space':
      return overNumber(mixHash(hash, 5), body.used);
    case 'catalogue':
      return overDropped(
        body.databases.reduce(overDatabase, overNumber(mixHash(hash, 6), body.openGroups)),
        body.dropped ?? [],
      );
  }
}

/** Both halves of a whole number of up to 53 bits. */
const overNumber = (hash: number, number: number): number =>
  mixHash(mixHash(hash, number | 0), Math.floor(number / 0x1_0000_0000));

function overText(hash: number, text: string): number {
  let next = mixHash(hash, text.length);
  for (let i = 0; i < text.length; i++) next = mixHash(next, text.charCodeAt(i));
  return next;
}

function overValue(hash: number, value: Value): number {
  if (value === null) return mixHash(hash, 7);
  return Number.isInteger(value) ? overNumber(hash, Number(value)) : overText(hash, String(value));
}

const overKey = (hash: number, key: Key | null): number => overValue(hash, key);

function overPointer(hash: number, pointer: UndoPointer | null): number {
  return pointer === null
    ? mixHash(hash, 8)
    : mixHash(overNumber(hash, pointer.page), pointer.slot);
}

function overRow(hash: number, row: Row): number {
  let next = overPointer(overNumber(overKey(hash, row.key), row.txn), row.undo);
  next = mixHash(next, row.deleted ? 1 : 0);
  for (const value of row.values) next = overValue(next, value);
  return next;
}

const overChild = (hash: number, { from, page }: ChildPointer): number =>
  overNumber(overKey(hash, from), page);

const overUndo = (hash: number, { entries, ends }: UndoRecords): number =>
  ends.reduce(overEnd, entries.reduce(overEntry, hash));

function overEntry(hash: number, entry: UndoEntry): number {
  let next = overNumber(overNumber(hash, entry.txn), entry.root);
  next = overNumber(mixHash(overKey(next, entry.key), entry.nth), entry.home);
  next = mixHash(overPointer(next, entry.previous), entry.deletes ? 1 : 0);
  return entry.before === null ? mixHash(next, 9) : overRow(next, entry.before);
}

const overEnd = (hash: number, { txn, lsn, outcome }: TxnEndMark): number =>
  mixHash(overNumber(overNumber(hash, txn), lsn), outcome === 'committed' ? 1 : 0);

/** The catalogue changes rarely and is deep: its text form will do. */
const overDatabase = (hash: number, database: DatabaseEntry): number =>
  mixHash(hash, hashText(JSON.stringify(database)));

const overDropped = (hash: number, dropped: readonly DroppedTree[]): number =>
  dropped.reduce((sum, { root, txn }) => overNumber(overNumber(sum, root), txn), hash);

/**
 * What a failing disk makes of a block: one bit of it flipped. The copy differs from the image in one
 * place only, and looks like a page.
 */
export function damaged(page: Page): Page {
  const { no, lsn, body } = page;
  switch (body.kind) {
    case 'leaf': {
      const [first, ...rest] = body.rows;
      if (first === undefined) return { no, lsn, body: { kind: 'free' } };
      return { no, lsn, body: { ...body, rows: [rowDamaged(first), ...rest] } };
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

/** The last column with another value, or, where that cannot be told from the key, another writer. */
function rowDamaged(row: Row): Row {
  const last = row.values.length - 1;
  const value = row.values[last];
  if (last < 1) return { ...row, txn: row.txn ^ 1 };
  const flipped = typeof value === 'string' && value.length > 0 ? flippedText(value) : 'x';
  return { ...row, values: row.values.with(last, typeof value === 'number' ? value ^ 1 : flipped) };
}

const flippedText = (text: string): string =>
  String.fromCharCode(text.charCodeAt(0) ^ 1) + text.slice(1);
