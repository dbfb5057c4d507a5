import type { GroupPages } from '../../../analysis/history/fleet/page-owners.ts';
import { STRIPE_PATTERN_COUNT } from './stripes.ts';

const formatDatabasePageCounts = ({ databases }: GroupPages): string =>
  databases
    .map(({ database, count, index }) => `${count} ${database}${sharedStripeNote(index)}`)
    .join(', ') || '0 user';

/** Which stripes are a database's, where another one has the same. */
const sharedStripeNote = (databaseIndex: number): string =>
  databaseIndex < STRIPE_PATTERN_COUNT
    ? ''
    : ` (database ${databaseIndex + 1}, same stripes as database ${(databaseIndex % STRIPE_PATTERN_COUNT) + 1})`;

const countSystemPages = ({ undo, catalogue: catalog, map }: GroupPages): number =>
  undo.length + catalog.length + map.length;

/** How many pages of a group belong to whom: "5 shop, 2 crm, 5 system, 4 free". */
export const formatPageCounts = (pages: GroupPages): string =>
  `${formatDatabasePageCounts(pages)}, ${countSystemPages(pages)} system, ${pages.free.length} free`;

/** The same as a sentence, without what is free, and with what storage makes of it. */
export const describePageOwners = (pages: GroupPages): string =>
  `Pages: ${formatDatabasePageCounts(pages)}, ${countSystemPages(pages)} system (storage treats them all alike).`;
