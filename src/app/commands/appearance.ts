import { PALETTE_NAMES, paletteTitles } from '../../graphics/scene/theme/palettes.ts';
import { THEMES } from '../store/storage.ts';
import type { CommandContext, CommandSpec } from './command.ts';

export function appearanceCommands(context: CommandContext): readonly CommandSpec[] {
  const { store } = context;
  return [
    toggleToolsCommand(context),
    {
      id: 'theme',
      title: () => `Theme: ${store.getState().settings.theme}`,
      run: () => {
        const { updateSettings, settings } = store.getState();
        const next = THEMES[(THEMES.indexOf(settings.theme) + 1) % THEMES.length] ?? 'system';
        updateSettings({ theme: next });
      },
    },
    {
      id: 'labels',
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
        title: () => `Colors: ${paletteTitles[palette]}`,
        isPressed: () => store.getState().settings.palette === palette,
        run: () => store.getState().updateSettings({ palette }),
      }),
    ),
  ];
}

/** Adds or removes the tools, and saves the choice for the next visit. */
const toggleToolsCommand = ({ store }: CommandContext): CommandSpec => ({
  id: 'simple',
  title: () => (store.getState().hidesTools ? 'Show all tools' : 'Show fewer tools'),
  run: () => {
    const { updateSettings, setPresenting, setHidesTools } = store.getState();
    const simple = !store.getState().hidesTools;
    setHidesTools(simple);
    if (!simple) setPresenting(false);
    updateSettings({ simple });
  },
});
