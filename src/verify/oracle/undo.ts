import type { Lsn } from '../../sim/database/ids.ts';
import type { PageDelta } from '../../sim/database/pages/delta.ts';
import type { PageBody, UndoBody } from '../../sim/database/pages/page.ts';

type UndoDelta = Extract<PageDelta, { readonly kind: 'append-undo' | 'end' | 'reset-undo' }>;

const EMPTY_UNDO_BODY: UndoBody = { kind: 'undo', entries: [], ends: [] };

/** The maximum number of overflow pages in a chunk. This is part of the page format. */
const CHUNK_PAGES = 128;

/**
 * Returns an undo chain after one redo record is applied, computed independently of the storage
 * engine.
 */
export function applyUndoDelta(body: PageBody, lsn: Lsn, delta: UndoDelta): UndoBody {
  const old = body.kind === 'undo' ? body : EMPTY_UNDO_BODY;
  switch (delta.kind) {
    case 'reset-undo':
      return dropOldestUndoPage(old);
    case 'append-undo': {
      const extended = delta.newPage ? appendUndoPage(old) : old;
      return { ...extended, entries: [...extended.entries, delta.entry] };
    }
    case 'end':
      return { ...old, ends: [...old.ends, { txn: delta.txn, lsn, outcome: delta.outcome }] };
  }
}

function appendUndoPage({ entries, ends, overflow }: UndoBody): UndoBody {
  const { chunks, firstSlot, endSlot } = overflow ?? { chunks: [], firstSlot: 0, endSlot: 0 };
  const longer = [...chunks];
  const partialChunk =
    (chunks.at(-1)?.length ?? CHUNK_PAGES) < CHUNK_PAGES ? longer.pop() : undefined;
  longer.push([...(partialChunk ?? []), { entries, ends }]);
  return {
    ...EMPTY_UNDO_BODY,
    overflow: { chunks: longer, firstSlot, endSlot: endSlot + entries.length },
  };
}

function dropOldestUndoPage(body: UndoBody): UndoBody {
  const { overflow } = body;
  const [first = [], ...later] = overflow?.chunks ?? [];
  if (overflow === undefined || first[0] === undefined) return EMPTY_UNDO_BODY;
  const chunks = first.length > 1 ? [first.slice(1), ...later] : later;
  const firstSlot = overflow.firstSlot + first[0].entries.length;
  return { ...body, overflow: { ...overflow, chunks, firstSlot } };
}
