import { alwaysEnabled } from './always-enabled.ts';
import type { Command, CommandContext } from './command.ts';

/**
 * Toggles between the landing page ("simple view") and the workbench, and saves the choice for the
 * next visit.
 */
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
