import { always } from './always.ts';
import type { Command, CommandContext } from './command.ts';

/** From the simple stage to all tools and back; the next visit opens with what was chosen last. */
export const simpleCommand = ({ store }: CommandContext): Command => ({
  id: 'simple',
  group: 'Page',
  title: () => (store.getState().simple ? 'Show all tools' : 'Show the simple view'),
  keys: [],
  enabled: always,
  run: () => {
    const { change, setPresenting, setSimple } = store.getState();
    const simple = !store.getState().simple;
    setSimple(simple);
    if (!simple) setPresenting(false);
    change({ simple });
  },
});
