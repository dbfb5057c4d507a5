import type { CommandContext, CommandSpec } from './command.ts';

/**
 * Adds or removes the tools, and saves the choice for the next visit.
 */
export const toggleToolsCommand = ({ store }: CommandContext): CommandSpec => ({
  id: 'simple',
  group: 'Page',
  title: () => (store.getState().hidesTools ? 'Show all tools' : 'Show fewer tools'),
  run: () => {
    const { updateSettings, setPresenting, setHidesTools } = store.getState();
    const simple = !store.getState().hidesTools;
    setHidesTools(simple);
    if (!simple) setPresenting(false);
    updateSettings({ simple });
  },
});
