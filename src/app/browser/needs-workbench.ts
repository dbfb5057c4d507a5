import type { AppState, AppStore } from '../store/app-store.ts';

/** What only the workbench shows, and how each stands while nothing of it is asked for. */
const WORKBENCH_DEFAULTS = {
  tab: 'cluster',
  asTable: false,
  legend: false,
  chartAsked: null,
  followedTxn: null,
  storyPage: 'questions',
  puzzle: null,
} as const satisfies Partial<AppState>;
const WORKBENCH_KEYS = Object.keys(
  WORKBENCH_DEFAULTS,
) as readonly (keyof typeof WORKBENCH_DEFAULTS)[];

/** Whoever asks on the simple stage for something that it does not show gets the workbench, with that in it. */
export function openWorkbenchWhenNeeded(store: AppStore): void {
  store.subscribe((state, previous) => {
    if (!state.isLanding || !previous.isLanding) return;
    const needsWorkbench =
      WORKBENCH_KEYS.some(
        (name) => state[name] !== previous[name] && state[name] !== WORKBENCH_DEFAULTS[name],
      ) ||
      (state.focusGroup === 'all' && previous.focusGroup !== 'all' && state.story === null) ||
      state.settings.panel !== previous.settings.panel;
    if (needsWorkbench) store.getState().setLanding(false);
  });
}
