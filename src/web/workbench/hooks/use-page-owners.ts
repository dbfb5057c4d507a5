import { useState } from 'react';
import type { PageOwnerIndex } from '../../../analysis/cluster/pages/page-owners.ts';
import { PageOwnersReader } from '../../../app/selectors/page-owners-reader.ts';
import { usePage } from '../../kit/hooks/page.ts';

/** Returns a function that looks up the owner of each page at the playhead. */
export function usePageOwners(): () => PageOwnerIndex {
  const { player } = usePage();
  const [reader] = useState(() => new PageOwnersReader());
  return () => reader.current(player);
}
