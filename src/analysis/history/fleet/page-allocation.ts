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
 * The changes that say whose a page is: a table gets its root, a page of a tree gets children, and pages of
 * a dropped table are free again.
 */
export type PageAllocationDelta = Extract<
  PageDelta,
  { readonly kind: (typeof ALLOCATION_DELTA_KINDS)[number] }
>;

export const isPageAllocationDelta = (delta: PageDelta): delta is PageAllocationDelta =>
  ALLOCATION_DELTA_KINDS.some((kind) => kind === delta.kind);

/** Whether an event gave pages to somebody, or took back what a lost writer had given. */
export const changesPageOwnership = ({ notes }: AuroraEvent): boolean =>
  notes.some(
    (note) =>
      note.type === 'range-recorded' ||
      (note.type === 'mtr-closed' &&
        note.records.some(({ delta }) => isPageAllocationDelta(delta))),
  );
