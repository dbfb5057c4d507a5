import { useState } from 'react';
import type { GroupPages, PageOwnerIndex } from '../../../analysis/history/fleet/page-owners.ts';
import { PageOwnersReader } from '../../../app/selectors/page-owners-reader.ts';
import { usePage } from './page.ts';

/** Whose the pages of a group are. */
export type GroupPagesLookup = (group: number) => GroupPages;

/** Whose each page is at the present moment. */
export function usePageOwners(): () => PageOwnerIndex {
  const { player } = usePage();
  const [reader] = useState(() => new PageOwnersReader());
  return () => reader.current(player);
}
