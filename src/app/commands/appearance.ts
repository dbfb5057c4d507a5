import { PALETTE_NAMES, paletteTitles } from '../../graphics/scene/theme/palettes.ts';
import { always } from './always.ts';
import type { Command, CommandContext } from './command.ts';

const THEMES = ['system', 'light', 'dark'] as const;

/** How pictures and page look, whatever they show. */
export function appearanceCommands({ store }: CommandContext): readonly Command[] {
  return [
    {
      id: 'theme',
      group: 'Page',
      title: () => `Theme: ${store.getState().settings.theme}`,
      keys: [],
      enabled: always,
      run: () => {
        const { change, settings } = store.getState();
        const next = THEMES[(THEMES.indexOf(settings.theme) + 1) % THEMES.length] ?? 'system';
        change({ theme: next });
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
      enabled: always,
      pressed: () => store.getState().settings.labels === 'few',
      run: () => {
        const { change, settings } = store.getState();
        change({ labels: settings.labels === 'few' ? 'usual' : 'few' });
      },
    },
    ...PALETTE_NAMES.map(
      (palette): Command => ({
        id: `colours-${palette}`,
        group: 'Page',
        title: () => `Colors: ${paletteTitles[palette]}`,
        keys: [],
        enabled: always,
        pressed: () => store.getState().settings.palette === palette,
        run: () => store.getState().change({ palette }),
      }),
    ),
  ];
}
