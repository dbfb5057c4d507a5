import type { CommandContext, CommandSpec } from './command.ts';

/**
 * Adds or removes the tools, and saves the choice for the next visit.
 */
export const toggleSimpleViewCommand = ({ store }: CommandContext): CommandSpec => ({
  id: 'simple',
  group: 'Page',
  title: () => (store.getState().isSimpleView ? 'Show all tools' : 'Show fewer tools'),
  run: () => {
    const { updateSettings, setPresenting, setSimpleView } = store.getState();
    const simple = !store.getState().isSimpleView;
    setSimpleView(simple);
    if (!simple) setPresenting(false);
    updateSettings({ simple });
  },
});
