import { expect, it } from 'vitest';
import { createAppStore } from '../store/app-store.ts';
import { createSettingsStorage } from '../store/storage.ts';
import { warnWhenSettingsNotSaved } from './store-reactions.ts';

function toastsAfterTwoThemeChanges(setItem: () => void): readonly string[] {
  const store = createAppStore(createSettingsStorage(() => ({ getItem: () => null, setItem })));
  warnWhenSettingsNotSaved(store);
  store.getState().updateSettings({ theme: 'dark' });
  store.getState().updateSettings({ theme: 'light' });
  return store.getState().toasts.map(({ text }) => text);
}

it.each([
  [{ motion: 'reduced' }, 1],
  [{ singleKeys: false }, 1],
  [{ prices: { io: 1 } }, 1],
  [{ simple: false }, 0],
] as const)(
  'warns only about settings that the user chooses explicitly: %j',
  (change, toastCount) => {
    const store = createAppStore(createSettingsStorage(() => null));
    warnWhenSettingsNotSaved(store);
    store.getState().updateSettings(change);
    expect(store.getState().toasts).toHaveLength(toastCount);
  },
);

it('warns once if the theme cannot be saved, and not at all if it can', () => {
  const throwQuotaError = (): void => {
    throw new DOMException('quota');
  };
  expect(toastsAfterTwoThemeChanges(throwQuotaError)).toEqual([
    expect.stringContaining('storage is full'),
  ]);
  expect(toastsAfterTwoThemeChanges(() => {})).toEqual([]);
});
