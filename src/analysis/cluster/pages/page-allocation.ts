import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { PageDelta } from '../../../sim/database/pages/delta.ts';

const ALLOCATION_DELTA_KINDS = [
  'add-table',
  'truncate-table',
  'add-child',
  'format-branch',
  'free-pages',
] as const;

/**
 * The page changes that affect page ownership: assigning a table's root page, adding children to a
 * B-tree page, and freeing the pages of a dropped table.
 */
export type PageAllocationDelta = Extract<
  PageDelta,
  { readonly kind: (typeof ALLOCATION_DELTA_KINDS)[number] }
>;

export const isPageAllocationDelta = (delta: PageDelta): delta is PageAllocationDelta =>
  ALLOCATION_DELTA_KINDS.some((kind) => kind === delta.kind);

/**
 * True if an event allocates or frees pages, or records a truncation range that may annul a crashed
 * writer's allocations.
 */
export const changesPageOwnership = ({ notes }: AuroraEvent): boolean =>
  notes.some(
    (note) =>
      note.type === 'range-recorded' ||
      (note.type === 'mtr-closed' &&
        note.records.some(({ delta }) => isPageAllocationDelta(delta))),
  );
