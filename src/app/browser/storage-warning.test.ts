import { expect, it } from 'vitest';
import { createAppStore } from '../store/app-store.ts';
import { createSettingsStorage } from '../store/storage.ts';
import { warnWhenSettingsNotSaved } from './storage-warning.ts';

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
  'says so of all that somebody chooses, and of nothing else: %j',
  (change, toastCount) => {
    const store = createAppStore(createSettingsStorage(() => null));
    warnWhenSettingsNotSaved(store);
    store.getState().updateSettings(change);
    expect(store.getState().toasts).toHaveLength(toastCount);
  },
);

it('says once that a theme cannot be kept, and nothing where it can', () => {
  const throwQuotaError = (): void => {
    throw new DOMException('quota');
  };
  expect(toastsAfterTwoThemeChanges(throwQuotaError)).toEqual([
    expect.stringContaining('storage is full'),
  ]);
  expect(toastsAfterTwoThemeChanges(() => {})).toEqual([]);
});
