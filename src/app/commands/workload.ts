import { currentWorkload } from '../run/workload.ts';
import { performActWithToast } from './acts.ts';
import type { CommandContext, CommandSpec } from './command.ts';
import { entityActionCommands } from './entity-actions.ts';

/** Returns the commands that send reads and writes and that toggle the steady workload. */
export function workloadCommands(context: CommandContext): readonly CommandSpec[] {
  const { player, store } = context;
  return [
    ...entityActionCommands(context, 'Workload'),
    {
      id: 'workload',
      group: 'Workload',
      title: () =>
        currentWorkload(player).on ? 'Stop the steady workload' : 'Start a steady workload',
      keys: ['U'],
      isPressed: () => currentWorkload(player).on,
      run: () => {
        const workload = currentWorkload(player);
        performActWithToast(player, store, {
          op: 'workload',
          workload: { ...workload, on: !workload.on },
        });
      },
    },
  ];
}
