import { PALETTE_NAMES, paletteTitles } from '../../graphics/scene/theme/palettes.ts';
import { alwaysEnabled } from './always-enabled.ts';
import type { Command, CommandContext } from './command.ts';

const THEMES = ['system', 'light', 'dark'] as const;

/** Returns the commands that change the theme, the message labels, and the color palette. */
export function appearanceCommands({ store }: CommandContext): readonly Command[] {
  return [
    {
      id: 'theme',
      group: 'Page',
      title: () => `Theme: ${store.getState().settings.theme}`,
      keys: [],
      enabled: alwaysEnabled,
      run: () => {
        const { updateSettings, settings } = store.getState();
        const next = THEMES[(THEMES.indexOf(settings.theme) + 1) % THEMES.length] ?? 'system';
        updateSettings({ theme: next });
      },
    },
    {
      id: 'labels',
      group: 'Page',
      title: () =>
        store.getState().settings.labels === 'few'
          ? 'Show more message labels'
          : 'Show fewer message labels',
      keys: [],
      enabled: alwaysEnabled,
      isPressed: () => store.getState().settings.labels === 'few',
      run: () => {
        const { updateSettings, settings } = store.getState();
        updateSettings({ labels: settings.labels === 'few' ? 'usual' : 'few' });
      },
    },
    ...PALETTE_NAMES.map(
      (palette): Command => ({
        id: `colours-${palette}`,
        group: 'Page',
        title: () => `Colors: ${paletteTitles[palette]}`,
        keys: [],
        enabled: alwaysEnabled,
        isPressed: () => store.getState().settings.palette === palette,
        run: () => store.getState().updateSettings({ palette }),
      }),
    ),
  ];
}
