import type { AppState, AppStore } from '../store/app-store.ts';

/** What only the workbench shows, and how each stands while nothing of it is asked for. */
const AT_REST = {
  tab: 'cluster',
  asTable: false,
  legend: false,
  chartAsked: null,
  followedTxn: null,
  storyPage: 'questions',
  puzzle: null,
} as const satisfies Partial<AppState>;
const TOOLS = Object.keys(AT_REST) as readonly (keyof typeof AT_REST)[];

/** Whoever asks on the simple stage for something that it does not show gets the workbench, with that in it. */
export function openToolsWhenNeeded(store: AppStore): void {
  store.subscribe((now, before) => {
    if (!now.isLanding || !before.isLanding) return;
    const needsWorkbench =
      TOOLS.some((name) => now[name] !== before[name] && now[name] !== AT_REST[name]) ||
      (now.focusGroup === 'all' && before.focusGroup !== 'all' && now.story === null) ||
      now.settings.panel !== before.settings.panel;
    if (needsWorkbench) store.getState().setLanding(false);
  });
}
