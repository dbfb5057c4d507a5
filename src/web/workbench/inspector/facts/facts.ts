import type { GroupPages } from '../../../../analysis/history/fleet/page-owners.ts';
import type { EntityRef } from '../../../../app/store/app-store.ts';
import type { ClusterView } from '../../../../sim/aurora/view/view.ts';
import type { Facts } from './fact.ts';
import { clientFacts, pageFacts, recordFacts, transactionFacts } from './facts-of-data.ts';
import { groupFacts, segmentFacts, zoneFacts } from './facts-of-groups.ts';
import { hostFacts, instanceFacts } from './facts-of-machines.ts';
import { serviceFacts } from './facts-of-services.ts';

/**
 * Facts of what is selected; null when it is not there at this moment. Of a group they say whose its pages
 * are when that is told.
 */
export function factsOf(
  view: ClusterView,
  selection: EntityRef,
  pages: (group: number) => GroupPages | null = () => null,
): Facts | null {
  const { kind, id } = selection;
  switch (kind) {
    case 'node':
      return hostFacts(view, id);
    case 'instance':
      return instanceFacts(view, id);
    case 'segment':
      return segmentFacts(view, id);
    case 'group':
      return groupFacts(view, Number(id), pages);
    case 'zone':
      return zoneFacts(view, id);
    case 'client':
      return clientFacts(view, id);
    case 'service':
      return serviceFacts(view, id);
    case 'record':
      return recordFacts(view, Number(id));
    case 'transaction':
      return transactionFacts(view, Number(id));
    case 'page':
      return pageFacts(view, Number(id));
  }
}
