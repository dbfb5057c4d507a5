/**
 * Steps are drawn in Cluster. The store and links keep the view that they cover, so every way out
 * of the steps returns to it, also after a reload. Only a replay in Compare covers nothing.
 */
import type { Director } from '../director/director.ts';
import type { AppStore } from './app-store.ts';
import { type ViewTab, viewName } from './views.ts';

/** Cluster's picture would leave out MySQL. */
export const drawsReplay = (view: ViewTab): boolean => view === 'compare';

export function shownView(store: AppStore, director: Director): ViewTab {
  const { tab } = store.getState();
  return director.hasSteps() && !(director.isReplaying() && drawsReplay(tab)) ? 'cluster' : tab;
}

/** Shows a view. Steps go on only if they are shown in it already. */
export function showView(store: AppStore, director: Director, view: ViewTab): void {
  if (director.hasSteps() && view === shownView(store, director)) store.getState().closeCourse();
  else {
    store.getState().setTab(view);
    if (director.hasSteps()) director.leave(false);
  }
}

/** Names the covered view within a sentence. Undefined for Cluster. */
export function coveredViewName(store: AppStore): string | undefined {
  const { tab } = store.getState();
  if (tab === 'lab') return 'the Lab';
  return tab === 'cluster' ? undefined : viewName(tab);
}
