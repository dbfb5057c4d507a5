import type { AppStore } from '../store/app-store.ts';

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
