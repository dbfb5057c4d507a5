import { workloadOf } from '../run/workload.ts';
import { perform } from './acts.ts';
import type { Command, CommandContext } from './command.ts';
import { offeredCommands } from './deed.ts';

/** Reads and writes of the built-in workload. */
export function workloadCommands(context: CommandContext): readonly Command[] {
  const { player, store } = context;
  return [
    ...offeredCommands(context, 'Workload'),
    {
      id: 'workload',
      group: 'Workload',
      title: () => (workloadOf(player).on ? 'Stop the steady workload' : 'Start a steady workload'),
      keys: ['U'],
      enabled: () => true,
      pressed: () => workloadOf(player).on,
      run: () => {
        const workload = workloadOf(player);
        perform(player, store, { op: 'workload', workload: { ...workload, on: !workload.on } });
      },
    },
  ];
}
