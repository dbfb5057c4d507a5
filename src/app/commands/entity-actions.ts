import { ACTION_PROVIDERS } from '../../scenario/acts/acts.ts';
import { performActWithToast, selectedNodeOrInstance, selectedZone } from './acts.ts';
import type { Command, CommandContext } from './command.ts';

/**
 * Creates a command for each action in `group` that has a keyboard shortcut. Each command targets
 * the current selection.
 */
export const entityActionCommands = (
  { player, store }: CommandContext,
  group: 'Workload' | 'Fault',
): readonly Command[] =>
  ACTION_PROVIDERS.flatMap((provider) => {
    if (provider.keys === undefined || provider.group !== group) return [];
    const { id, keys, synonyms, targets } = provider;
    const targetOf = targets.includes('zone') ? selectedZone : selectedNodeOrInstance;
    // The action depends on the cluster state and the selection, so it is recomputed on every call.
    const action = () =>
      provider.action(player.view(), targetOf(store.getState().selection, player.view()));
    return {
      id,
      group,
      keywords: synonyms,
      keys: [keys],
      title: () => action().title,
      enabled: () => action().reason ?? true,
      isPressed: () => action().on,
      run: () => {
        const { act } = action();
        if (act) performActWithToast(player, store, act);
      },
    };
  });
