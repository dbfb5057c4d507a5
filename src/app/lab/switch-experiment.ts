import { memoize } from '../../base/memoize.ts';
import type { AppStore } from '../store/app-store.ts';

/**
 * The last query of each experiment, saved so that returning to an experiment restores its settings
 * and results.
 */
const savedQueriesOf = memoize((_: AppStore) => new Map<string, string>());

export function switchExperiment(store: AppStore, experimentId: string): void {
  const { labQuery, setLabQuery } = store.getState();
  const [currentId = ''] = labQuery.split('?', 1);
  const savedQueries = savedQueriesOf(store).set(currentId, labQuery);
  setLabQuery(savedQueries.get(experimentId) ?? experimentId);
}
