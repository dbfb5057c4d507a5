import type { AppStore } from '../store/app-store.ts';

/** How each question was left: whoever comes back to one finds its settings and its answer as they were. */
const left = new WeakMap<AppStore, Map<string, string>>();

/** Asks the laboratory another question. */
export function turnTo(store: AppStore, question: string): void {
  const { lab, setLab } = store.getState();
  const savedQueries = left.get(store) ?? new Map<string, string>();
  const [present = ''] = lab.split('?', 1);
  left.set(store, savedQueries.set(present, lab));
  setLab(savedQueries.get(question) ?? question);
}
