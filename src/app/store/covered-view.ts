/**
 * Steps are drawn in Cluster. The store and links keep the view that they cover, so every way out
 * of the steps returns to it, also after a reload. Only a replay in Compare covers nothing.
 */
import type { LazyStepper } from '../stepper/lazy-stepper.ts';
import type { AppStore } from './app-store.ts';
import { type ViewTab, viewName } from './views.ts';

type Steps = Pick<LazyStepper, 'hasSteps' | 'leave' | 'replay'>;

/** Cluster's picture would leave out MySQL. */
export const drawsReplay = (view: ViewTab): boolean => view === 'compare';

export function shownView(store: AppStore, stepper: Steps): ViewTab {
  const { tab } = store.getState();
  return stepper.hasSteps() && !(stepper.replay && drawsReplay(tab)) ? 'cluster' : tab;
}

/** Shows a view. Steps go on only if they are shown in it already. */
export function showView(store: AppStore, stepper: Steps, view: ViewTab): void {
  if (stepper.hasSteps() && view === shownView(store, stepper)) store.getState().closeCourse();
  else {
    store.getState().setTab(view);
    if (stepper.hasSteps()) stepper.leave(false);
  }
}

/** Names the covered view within a sentence. Undefined for Cluster. */
export function coveredViewName(store: AppStore): string | undefined {
  const { tab } = store.getState();
  if (tab === 'lab') return 'the Lab';
  return tab === 'cluster' ? undefined : viewName(tab);
}
