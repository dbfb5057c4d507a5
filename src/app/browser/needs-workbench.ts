import type { AppState, AppStore } from '../store/app-store.ts';

/** The default values of the state fields that only the workbench can display. */
const WORKBENCH_DEFAULTS = {
  asTable: false,
  legend: false,
  chartRequest: null,
  followedTxn: null,
} as const satisfies Partial<AppState>;
const WORKBENCH_KEYS = Object.keys(
  WORKBENCH_DEFAULTS,
) as readonly (keyof typeof WORKBENCH_DEFAULTS)[];

/**
 * Switches from the sandbox to the workbench when the user requests something that only the
 * workbench can display.
 */
export function openWorkbenchWhenNeeded(store: AppStore): void {
  store.subscribe((state, previous) => {
    if (!state.hidesTools || !previous.hidesTools) return;
    const needsWorkbench =
      WORKBENCH_KEYS.some(
        (name) => state[name] !== previous[name] && state[name] !== WORKBENCH_DEFAULTS[name],
      ) ||
      (state.focusGroup === 'all' &&
        previous.focusGroup !== 'all' &&
        state.screen.kind !== 'chapter') ||
      state.settings.panel !== previous.settings.panel;
    if (needsWorkbench) store.getState().setHidesTools(false);
  });
}
