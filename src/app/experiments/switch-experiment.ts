import type { AppStore } from '../store/app-store.ts';

/** How each question was left: whoever comes back to one finds its settings and its answer as they were. */
const savedQueriesByStore = new WeakMap<AppStore, Map<string, string>>();

/** Asks the laboratory another question. */
export function switchExperiment(store: AppStore, experimentId: string): void {
  const { labQuery, setLabQuery } = store.getState();
  const savedQueries = savedQueriesByStore.get(store) ?? new Map<string, string>();
  const [currentId = ''] = labQuery.split('?', 1);
  savedQueriesByStore.set(store, savedQueries.set(currentId, labQuery));
  setLabQuery(savedQueries.get(experimentId) ?? experimentId);
}
