import type { AppStore } from '../store/app-store.ts';

const STORAGE_BLOCKED_MESSAGE =
  'This setting lasts only until you close the page, because browser storage is full or blocked.';

/** What somebody sets on purpose. The rest is kept by the way, and nobody misses it. */
const USER_PREFERENCE_KEYS = [
  ...(['theme', 'palette', 'labels', 'motion', 'timeScale'] as const),
  ...(['singleKeys', 'verbosity', 'pace', 'prices'] as const),
];

/** Says once that how somebody wants the page cannot be kept. */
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
