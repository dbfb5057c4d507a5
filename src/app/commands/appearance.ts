import { PALETTE_NAMES, paletteTitles } from '../../graphics/scene/theme/palettes.ts';
import { THEMES } from '../store/storage.ts';
import type { CommandContext, CommandSpec } from './command.ts';

/** Returns the commands that change the theme, the message labels, and the color palette. */
export function appearanceCommands({ store }: CommandContext): readonly CommandSpec[] {
  return [
    {
      id: 'theme',
      group: 'Page',
      title: () => `Theme: ${store.getState().settings.theme}`,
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
      isPressed: () => store.getState().settings.labels === 'few',
      run: () => {
        const { updateSettings, settings } = store.getState();
        updateSettings({ labels: settings.labels === 'few' ? 'usual' : 'few' });
      },
    },
    ...PALETTE_NAMES.map(
      (palette): CommandSpec => ({
        id: `colours-${palette}`,
        group: 'Page',
        title: () => `Colors: ${paletteTitles[palette]}`,
        isPressed: () => store.getState().settings.palette === palette,
        run: () => store.getState().updateSettings({ palette }),
      }),
    ),
  ];
}
