import { ACTION_PROVIDERS } from '../../scenario/acts/acts.ts';
import { perform, selectedNodeOrInstance, zoneOfSelected } from './acts.ts';
import type { Command, CommandContext } from './command.ts';

/** What is offered with a key, as commands that act on whatever is selected. */
export const offeredCommands = (
  { player, store }: CommandContext,
  group: 'Workload' | 'Fault',
): readonly Command[] =>
  ACTION_PROVIDERS.flatMap((offer) => {
    if (offer.keys === undefined || offer.group !== group) return [];
    const { id, keys, synonyms, targets } = offer;
    const target = targets.includes('zone') ? zoneOfSelected : selectedNodeOrInstance;
    // What it would do depends on the moment, so it is asked for each time.
    const action = () =>
      offer.action(player.view(), target(store.getState().selection, player.view()));
    return {
      id,
      group,
      others: synonyms,
      keys: [keys],
      title: () => action().title,
      enabled: () => action().reason ?? true,
      pressed: () => action().on,
      act: () => action().act,
      run: () => {
        const { act } = action();
        if (act) perform(player, store, act);
      },
    };
  });
