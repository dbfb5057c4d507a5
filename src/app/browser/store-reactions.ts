/** Keeps the parts of the UI state in step with each other, and with the run. */

import type { RunPlayer } from '../run/run-player.ts';
import { activePanel } from '../store/active-panel.ts';
import type { AppState, AppStore } from '../store/app-store.ts';
import { leaveStatementWhenLive } from '../store/own-statement-choice.ts';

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
function openWorkbenchWhenNeeded(store: AppStore): void {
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

/** Opens the Inspect panel for a new selection. Clearing the selection returns to “What happened”. */
function openInspectorOnSelect(store: AppStore): void {
  store.subscribe((state, previous) => {
    const { selection, hidesTools, showPanel } = state;
    if (selection === previous.selection || hidesTools) return;
    if (selection) showPanel('inspect');
    else if (state.panel === 'inspect' && activePanel({ ...state, panel: undefined }) === 'account')
      showPanel(undefined);
  });
}

const STORAGE_BLOCKED_MESSAGE =
  'This setting lasts only until you close the page, because browser storage is full or blocked.';

/**
 * The settings that the user chooses explicitly. Other settings are saved implicitly, so losing
 * them needs no warning.
 */
const USER_PREFERENCE_KEYS = [
  ...(['theme', 'palette', 'labels', 'motion', 'timeScale'] as const),
  ...(['singleKeys', 'verbosity', 'pace', 'prices'] as const),
];

/**
 * Shows a one-time warning when the user changes a preference that cannot be saved to browser
 * storage.
 */
export function warnWhenSettingsNotSaved(store: AppStore): void {
  const unsubscribe = store.subscribe(
    ({ settings, storageBlocked, toast }, { settings: previous }) => {
      const preferenceChanged = USER_PREFERENCE_KEYS.some(
        (name) => settings[name] !== previous[name],
      );
      if (!storageBlocked || !preferenceChanged) return;
      unsubscribe();
      toast(STORAGE_BLOCKED_MESSAGE, { tone: 'problem' });
    },
  );
}

/** A toast's Undo or Switch back applies to one run, so the toast goes when that run is replaced. */
function dismissStaleUndo(player: RunPlayer, store: AppStore): void {
  let run = player.run();
  player.subscribe(() => {
    if (player.run() === run) return;
    run = player.run();
    const { toasts, dismissToast } = store.getState();
    for (const { id, action } of toasts)
      if (action === 'undo' || action === 'switch back') dismissToast(id);
  });
  // Inside a batch, the toast appears before the player reports the change that it describes.
  store.subscribe(({ toasts }, before) => {
    if (toasts.some((each) => each.action && !before.toasts.includes(each))) run = player.run();
  });
}

/** An opened machine belongs to one scenario, so it closes when another one opens. */
function resetOpenedWithScenario(player: RunPlayer, store: AppStore): void {
  let scenarioId = player.run().scenario.id;
  // Inside a batch, a link opens its machine before the player reports the link's run.
  store.subscribe(({ opened }, before) => {
    if (opened !== before.opened) scenarioId = player.run().scenario.id;
  });
  player.subscribe(() => {
    if (player.run().scenario.id !== scenarioId) store.getState().setOpened(undefined);
  });
}

export function connectStore(player: RunPlayer, store: AppStore): void {
  openWorkbenchWhenNeeded(store);
  openInspectorOnSelect(store);
  warnWhenSettingsNotSaved(store);
  dismissStaleUndo(player, store);
  leaveStatementWhenLive(player, store);
  resetOpenedWithScenario(player, store);
}
