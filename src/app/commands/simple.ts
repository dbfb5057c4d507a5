import { always } from './always.ts';
import type { Command, CommandContext } from './command.ts';

/** From the simple stage to all tools and back; the next visit opens with what was chosen last. */
export const simpleCommand = ({ store }: CommandContext): Command => ({
  id: 'simple',
  group: 'Page',
  title: () => (store.getState().isLanding ? 'Show all tools' : 'Show the simple view'),
  keys: [],
  enabled: always,
  run: () => {
    const { change, setPresenting, setLanding } = store.getState();
    const simple = !store.getState().isLanding;
    setLanding(simple);
    if (!simple) setPresenting(false);
    change({ simple });
  },
});
