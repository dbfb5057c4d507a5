import { currentWorkload } from '../run/workload.ts';
import { performActWithToast } from './acts.ts';
import type { CommandContext, CommandSpec } from './command.ts';
import { entityActionCommands } from './entity-actions.ts';

export function workloadCommands(context: CommandContext): readonly CommandSpec[] {
  const { player, store } = context;
  return [
    ...entityActionCommands(context, 'Workload'),
    {
      id: 'workload',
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
