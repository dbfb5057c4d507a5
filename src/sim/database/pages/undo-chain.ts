import { EMPTY_UNDO_BODY, type UndoBody, type UndoEntry, type UndoRecords } from './page.ts';

/*
 * An undo page that cannot be purged in time grows into a chain: its full contents become an
 * overflow page, and new entries go into an empty page. Purge drops the oldest page of a chain
 * first. Slots are numbered across the whole chain, so undo pointers stay valid.
 */

/**
 * Overflow pages are stored in chunks so that a new image of a long chain shares most of its memory
 * with the previous image.
 */
const PAGES_PER_CHUNK = 128;

export interface UndoChainPage extends UndoRecords {
  readonly firstSlot: number;
}

/** Returns the slot that the next appended entry will occupy. */
export const nextUndoSlot = ({ entries, overflow }: UndoBody): number =>
  (overflow?.endSlot ?? 0) + entries.length;

export const overflowEntryCount = ({ overflow }: UndoBody): number =>
  overflow === undefined ? 0 : overflow.endSlot - overflow.firstSlot;

/** Returns the entry in `slot`, or undefined if it has been purged. */
export function undoEntryAt({ entries, overflow }: UndoBody, slot: number): UndoEntry | undefined {
  if (overflow === undefined) return entries[slot];
  const { chunks, firstSlot, endSlot } = overflow;
  if (slot >= endSlot) return entries[slot - endSlot];
  const oldest = chunks[0];
  if (slot < firstSlot || oldest?.[0] === undefined) return undefined;
  // Every overflow page is full, and so is every chunk except the first and the last.
  const pageSize = oldest[0].entries.length;
  const index = Math.floor((slot - firstSlot) / pageSize);
  const indexAfterFirstChunk = index - oldest.length;
  const page =
    indexAfterFirstChunk < 0
      ? oldest[index]
      : chunks[1 + Math.floor(indexAfterFirstChunk / PAGES_PER_CHUNK)]?.[
          indexAfterFirstChunk % PAGES_PER_CHUNK
        ];
  return page?.entries[(slot - firstSlot) % pageSize];
}

/** Returns the oldest page of the chain, which purge drops next. */
export function oldestUndoPage(body: UndoBody): UndoChainPage {
  const { entries, ends } = body.overflow?.chunks[0]?.[0] ?? body;
  return { entries, ends, firstSlot: body.overflow?.firstSlot ?? 0 };
}

/**
 * Returns all pages of the chain, oldest first. This takes linear time and is meant for recovery,
 * restores and checksums.
 */
export function undoChainPages(body: UndoBody): readonly UndoChainPage[] {
  const { firstSlot, entries: oldest } = oldestUndoPage(body);
  return [...(body.overflow?.chunks.flat() ?? []), body].map(({ entries, ends }, index) => ({
    entries,
    ends,
    firstSlot: firstSlot + index * oldest.length,
  }));
}

export function extendUndoChain(body: UndoBody): UndoBody {
  const { chunks = [], firstSlot = 0 } = body.overflow ?? {};
  const page = { entries: body.entries, ends: body.ends };
  const last = chunks.at(-1);
  const longer =
    last === undefined || last.length === PAGES_PER_CHUNK
      ? [...chunks, [page]]
      : chunks.with(-1, [...last, page]);
  const overflow = { chunks: longer, firstSlot, endSlot: nextUndoSlot(body) };
  return { kind: 'undo', entries: [], ends: [], overflow };
}

export function dropOldestUndoPage({ entries, ends, overflow }: UndoBody): UndoBody {
  const [oldest, ...rest] = overflow?.chunks[0] ?? [];
  if (overflow === undefined || oldest === undefined) return EMPTY_UNDO_BODY;
  const chunks = rest.length > 0 ? overflow.chunks.with(0, rest) : overflow.chunks.slice(1);
  const firstSlot = overflow.firstSlot + oldest.entries.length;
  return {
    kind: 'undo',
    entries,
    ends,
    overflow: { chunks, firstSlot, endSlot: overflow.endSlot },
  };
}
