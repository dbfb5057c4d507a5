import { ACTION_PROVIDERS } from '../../scenario/acts/acts.ts';
import type { EntityRef } from '../store/app-store.ts';
import { isSandboxScreen } from '../store/navigation/screen.ts';
import { performActWithToast, selectedNodeOrInstance, selectedZone } from './acts.ts';
import type { CommandContext, CommandSpec } from './command.ts';

/** Returns what a key acts on: the selection, or else the machine or zone that has the focus. */
export function commandSubject({
  store,
  shell,
}: Pick<CommandContext, 'store' | 'shell'>): EntityRef | null {
  const { selection, screen } = store.getState();
  // A lesson decides for itself what its buttons may do.
  return selection ?? (isSandboxScreen(screen) ? shell.focusedEntity() : null);
}

/**
 * Creates a command for each action in `group` that has a keyboard shortcut. Each command targets
 * the `commandSubject`.
 */
export const entityActionCommands = (
  { player, store, shell }: CommandContext,
  group: 'Workload' | 'Fault',
): readonly CommandSpec[] =>
  ACTION_PROVIDERS.flatMap((provider) => {
    if (provider.keys === undefined || provider.group !== group) return [];
    const { id, keys, synonyms, targets } = provider;
    const targetOf = targets.includes('zone') ? selectedZone : selectedNodeOrInstance;
    // A workload key has a default target, which a click that left the focus behind must not change.
    const subject = () =>
      group === 'Fault' ? commandSubject({ store, shell }) : store.getState().selection;
    // The action depends on the cluster state and the selection, so it is recomputed on every call.
    const action = () => provider.action(player.view(), targetOf(subject(), player.view()));
    return {
      id,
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
