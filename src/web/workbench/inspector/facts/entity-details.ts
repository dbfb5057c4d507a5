/**
 * Derives the inspector's content from a `ClusterView`, as plain data.
 *
 * `entityDetails` returns the full `EntityDetails` of an entity, using the builder for its kind in
 * this folder. `volume-facts.ts` covers the volume as a whole. `FactList` and `KeyFigures` render
 * the results.
 */
import type { GroupPages } from '../../../../analysis/cluster/pages/page-owners.ts';
import type { AccountAt } from '../../../../analysis/metrics/moment.ts';
import type { EntityRef } from '../../../../app/store/app-store.ts';
import type { ClusterView } from '../../../../sim/aurora/view/view.ts';
import { DNS_ID } from '../../../../sim/aurora/volume/topology.ts';
import { APPLICATION_ID } from '../../../../sim/database/statements/connections.ts';
import { applicationDetails, dnsDetails } from './application-details.ts';
import { clientDetails, pageDetails, recordDetails } from './data-details.ts';
import type { EntityDetails } from './fact.ts';
import { instanceDetails } from './instance-details.ts';
import { serviceDetails } from './service-details.ts';
import {
  groupDetails,
  segmentDetails,
  storageNodeDetails,
  zoneDetails,
} from './storage-details.ts';

/**
 * Returns the details of the selection, or null if it does not exist in this view. If `pages` is
 * given, the details of a protection group include the owners of its pages. A replica's lag comes
 * from the run's account, `at`.
 */
export function entityDetails(
  view: ClusterView,
  selection: EntityRef,
  pages: (group: number) => GroupPages | null = () => null,
  at: AccountAt | null = null,
): EntityDetails | null {
  const { kind, id } = selection;
  const { application } = view;
  if (application && id === APPLICATION_ID) return applicationDetails(application);
  if (application && id === DNS_ID) return dnsDetails(application);
  switch (kind) {
    case 'node':
      return storageNodeDetails(view, id);
    case 'instance':
      return instanceDetails(view, id, at);
    case 'segment':
      return segmentDetails(view, id);
    case 'group':
      return groupDetails(view, Number(id), pages);
    case 'zone':
      return zoneDetails(view, id);
    case 'client':
      return clientDetails(view, id);
    case 'service':
      return serviceDetails(view, id);
    case 'record':
      return recordDetails(view, Number(id));
    case 'transaction':
      // `TransactionTimeline` shows the rest.
      return { name: `Transaction ${id}` };
    case 'page':
      return pageDetails(view, Number(id));
  }
}
