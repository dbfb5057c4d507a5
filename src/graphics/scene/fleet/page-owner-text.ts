import type { GroupPages } from '../../../analysis/fleet/page-owners.ts';
import { DATABASE_MARK_COUNT } from '../lesson-diagrams/group-pages.ts';

const formatDatabasePageCounts = ({ databases }: GroupPages): string =>
  databases
    .map(({ database, count, index }) => `${count} ${database}${sharedIconNote(index)}`)
    .join(', ') || '0 user';

/**
 * Returns a note for a database whose page icon repeats that of an earlier database, or else
 * an empty string.
 */
const sharedIconNote = (databaseIndex: number): string =>
  databaseIndex < DATABASE_MARK_COUNT
    ? ''
    : ` (database ${databaseIndex + 1}, same icon as database ${(databaseIndex % DATABASE_MARK_COUNT) + 1})`;

const countSystemPages = ({ undo, catalogue: catalog, map }: GroupPages): number =>
  undo.length + catalog.length + map.length;

/** Formats a group's page counts by owner: "5 shop, 2 crm, 5 system, 4 free". */
export const formatPageCounts = (pages: GroupPages): string =>
  `${formatDatabasePageCounts(pages)}, ${countSystemPages(pages)} system, ${pages.free.length} free`;

/** Describes a group's page counts by owner in a sentence, leaving out free pages. */
export const describePageOwners = (pages: GroupPages): string =>
  `Pages: ${formatDatabasePageCounts(pages)}, ${countSystemPages(pages)} system (storage treats them all alike).`;
