import type { AppStore } from '../store/app-store.ts';

/**
 * The last query of each experiment, saved so that returning to an experiment restores its settings
 * and results.
 */
const savedQueriesByStore = new WeakMap<AppStore, Map<string, string>>();

/**
 * Switches the Lab to another experiment, restoring that experiment's previous settings if it has
 * any.
 */
export function switchExperiment(store: AppStore, experimentId: string): void {
  const { labQuery, setLabQuery } = store.getState();
  const savedQueries = savedQueriesByStore.get(store) ?? new Map<string, string>();
  const [currentId = ''] = labQuery.split('?', 1);
  savedQueriesByStore.set(store, savedQueries.set(currentId, labQuery));
  setLabQuery(savedQueries.get(experimentId) ?? experimentId);
}
