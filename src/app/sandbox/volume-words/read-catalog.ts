import type { ClusterSource } from '../../../analysis/cluster/options.ts';
import { latestPages } from '../../../analysis/requests/row/latest-page.ts';
import { CATALOG_PAGE } from '../../../sim/database/pages/layout.ts';
import { catalogBodyOf, emptyPage } from '../../../sim/database/pages/page.ts';

export const readCatalog = ({ view, inspect }: ClusterSource) =>
  catalogBodyOf(
    inspect((world) => latestPages(view, world)(CATALOG_PAGE)) ?? emptyPage(CATALOG_PAGE),
  );
