import { describe, expect, it } from 'vitest';
import { activePanel } from './active-panel.ts';
import { createAppStore } from './app-store.ts';
import { createSettingsStorage, type KeyValueStorage } from './storage.ts';

function memoryStorage(
  initial: Record<string, string> = {},
): KeyValueStorage & { readonly entries: Map<string, string> } {
  const entries = new Map(Object.entries(initial));
  return {
    entries,
    getItem: (key) => entries.get(key) ?? null,
    setItem: (key, value) => void entries.set(key, value),
  };
}

const KEY = 'redoscope:settings';

describe('settings', () => {
  it('are restored on the next visit', () => {
    const storage = memoryStorage();
    const first = createAppStore(createSettingsStorage(() => storage)).getState();
    first.updateSettings({ theme: 'dark', palette: 'tol', labels: 'few', singleKeys: false });
    first.openPanel('events');
    first.setPanelSize(30);
    const { settings, storageBlocked } = createAppStore(
      createSettingsStorage(() => storage),
    ).getState();
    expect(settings).toMatchObject({
      theme: 'dark',
      palette: 'tol',
      labels: 'few',
      singleKeys: false,
      panel: { open: 'events', size: 30 },
    });
    expect(storageBlocked).toBe(false);
  });

  it('fall back to the default only for invalid fields', () => {
    const text = JSON.stringify({
      theme: 'puce',
      palette: 'crayons',
      motion: 'reduced',
      singleKeys: 'yes',
      seen: ['writer', 'who?', 7, 'copies', 'writer'],
      misses: [
        null,
        { question: 'who?', prompt: '', verdict: '' },
        { question: 'quorum', prompt: 7 },
      ],
      panel: { open: 'cellar', size: 1e9 },
    });
    const { settings } = createAppStore(
      createSettingsStorage(() => memoryStorage({ [KEY]: text })),
    ).getState();
    expect(settings).toMatchObject({
      theme: 'system',
      palette: 'aurora',
      motion: 'reduced',
      singleKeys: true,
      seen: ['writer', 'quorum', 'sooner', 'failures'],
      misses: [],
    });
    expect(settings.panel).toEqual({ open: 'inspect', size: 24.5 });
  });

  it.each(['', '{', 'null', '[]', '7'])('use defaults when storage contains %j', (text) => {
    const { settings } = createAppStore(
      createSettingsStorage(() => memoryStorage({ [KEY]: text })),
    ).getState();
    expect(settings.theme).toBe('system');
  });

  it('changed in one tab are not overwritten by another open tab', () => {
    const storage = memoryStorage();
    const tab = () => createAppStore(createSettingsStorage(() => storage)).getState();
    const [one, two] = [tab(), tab()];
    one.updateSettings({ theme: 'dark' });
    one.setPanelSize(30);
    one.markStepDone('s03.a');
    one.markQuestionSeen('writer');
    two.applyLinkTheme('light');
    two.updateSettings({ labels: 'few' });
    two.openPanel('sql');
    two.markStepDone('s02.b');
    two.markQuestionSeen('quorum');
    two.saveLastStep('s02.c');
    const { settings } = tab();
    expect(settings).toMatchObject({
      theme: 'dark',
      labels: 'few',
      story: { done: ['s03.a', 's02.b'], last: 's02.c' },
      seen: ['writer', 'quorum'],
      panel: { open: 'sql', size: 30 },
    });
  });

  it('keep the theme when the layout is reset', () => {
    const { getState } = createAppStore(createSettingsStorage(() => memoryStorage()));
    getState().updateSettings({ theme: 'dark' });
    getState().openPanel(null);
    getState().setPanelSize(30);
    getState().resetLayout();
    const panel = { open: 'inspect', size: 24.5 };
    expect(getState().settings).toMatchObject({ theme: 'dark', panel });
    expect(activePanel(getState())).toBe('account');
  });

  it.each([
    [
      { console: { size: 21, collapsed: false }, inspector: { size: 32, collapsed: false } },
      'inspect',
      32,
    ],
    [
      { console: { size: 21, collapsed: false }, inspector: { size: 24, collapsed: true } },
      'sql',
      24,
    ],
    [
      { console: { size: 21, collapsed: true }, inspector: { size: 24, collapsed: true } },
      null,
      24,
    ],
    [
      { console: { size: 21, collapsed: true }, inspector: { size: 24, collapsed: false } },
      'inspect',
      24,
    ],
  ])('are migrated from the legacy two-column layout: %j', (panels, open, size) => {
    const text = JSON.stringify({ theme: 'dark', panels });
    const { settings } = createAppStore(
      createSettingsStorage(() => memoryStorage({ [KEY]: text })),
    ).getState();
    expect(settings).toMatchObject({ theme: 'dark', panel: { open, size } });
  });
});

describe('browser storage', () => {
  const blockedStorages: Record<string, () => KeyValueStorage | null> = {
    'is denied': () => {
      throw new DOMException('denied');
    },
    'is unavailable': () => null,
    'is full': () => ({
      getItem: () => null,
      setItem: () => {
        throw new DOMException('quota');
      },
    }),
  };
  it.each(Object.keys(blockedStorages))(
    'that %s is reported as blocked, and settings still apply in memory',
    (failure) => {
      const { getState } = createAppStore(createSettingsStorage(blockedStorages[failure]!));
      getState().updateSettings({ theme: 'dark' });
      expect(getState().settings.theme).toBe('dark');
      expect(getState().storageBlocked).toBe(true);
    },
  );
});
