import { alwaysEnabled } from './always-enabled.ts';
import type { Command, CommandContext } from './command.ts';

/** From the simple stage to all tools and back; the next visit opens with what was chosen last. */
export const toggleSimpleViewCommand = ({ store }: CommandContext): Command => ({
  id: 'simple',
  group: 'Page',
  title: () => (store.getState().isLanding ? 'Show all tools' : 'Show the simple view'),
  keys: [],
  enabled: alwaysEnabled,
  run: () => {
    const { updateSettings, setPresenting, setLanding } = store.getState();
    const simple = !store.getState().isLanding;
    setLanding(simple);
    if (!simple) setPresenting(false);
    updateSettings({ simple });
  },
});
