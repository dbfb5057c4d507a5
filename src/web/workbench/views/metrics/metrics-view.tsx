/** The Metrics view: `tracks` show the whole run on the strip's axis, above the monthly bill. */
import { TracksTable } from './tracks/tracks-table.tsx';
import { TracksView } from './tracks/tracks-view.tsx';

export const components = { Picture: TracksView, Table: TracksTable };
