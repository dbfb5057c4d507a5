import { useState } from 'react';
import type {
  GroupPages,
  PageOwnerIndex,
} from '../../../analysis/cluster-model/pages/page-owners.ts';
import { PageOwnersReader } from '../../../app/selectors/page-owners-reader.ts';
import { usePage } from '../../kit/hooks/page.ts';

/** Returns a protection group's pages, grouped by owner. */
export type GroupPagesLookup = (group: number) => GroupPages;

/** Returns a function that looks up the owner of each page at the playhead. */
export function usePageOwners(): () => PageOwnerIndex {
  const { player } = usePage();
  const [reader] = useState(() => new PageOwnersReader());
  return () => reader.current(player);
}
