import { isPausedOrAwaiting, playUntilReply } from '../answers/answering.ts';
import { killsHere } from '../store/look.ts';
import { letArrive } from './acts.ts';
import { always } from './always.ts';
import type { Command, CommandContext } from './command.ts';
import { offeredCommands } from './deed.ts';

/** Breaking things and healing them, and taking it back. */
export function faultCommands(context: CommandContext): readonly Command[] {
  const offered = offeredCommands(context, 'Fault');
  const killMode = killModeCommand(context);
  /** X crashes or restores the selection, a zone as a whole; with nothing selected it is kill mode. */
  const meant = (): Command => {
    const { selection } = context.store.getState();
    const id = selection?.kind === 'zone' ? 'crash-zone' : 'crash';
    return (selection && offered.find((command) => command.id === id)) ?? killMode;
  };
  const crash: Partial<Command> = {
    title: () => meant().title(),
    enabled: () => meant().enabled(),
    pressed: () => meant().pressed?.() ?? false,
    act: () => meant().act?.() ?? null,
    run: () => meant().run(),
  };
  return [
    ...offered.map((command) => (command.id === 'crash' ? { ...command, ...crash } : command)),
    killMode,
    ...historyCommands(context),
  ];
}

const killModeCommand = ({ store }: CommandContext): Command => ({
  id: 'kill-mode',
  group: 'Fault',
  title: () =>
    killsHere(store.getState()) ? 'Exit kill mode' : 'Kill mode: click a node to kill it',
  keys: [],
  enabled: always,
  pressed: () => killsHere(store.getState()),
  run: () => store.getState().setKillMode(!killsHere(store.getState())),
});

const historyCommands = ({ player, store }: CommandContext): readonly Command[] => [
  {
    id: 'undo',
    group: 'Fault',
    title: () => 'Undo last action',
    others: ['undo the last intervention'],
    keys: ['Ctrl+Z'],
    enabled: () => player.canUndo() || 'There is nothing to undo.',
    run: () => {
      player.undo();
      store.getState().dismissActions();
    },
  },
  {
    id: 'redo',
    group: 'Fault',
    title: () => 'Redo',
    keys: ['Ctrl+Shift+Z'],
    enabled: () => player.canRedo() || 'There is nothing to redo.',
    run: () => {
      const stood = isPausedOrAwaiting(player);
      player.together(() => {
        player.redo();
        const last = player.run().interventions.at(-1);
        if (stood && last) playUntilReply(player, store, last.act);
        letArrive(player);
      });
    },
  },
  {
    id: 'switch-back',
    group: 'Fault',
    title: () => 'Switch back to the previous branch',
    keys: [],
    enabled: () => player.branches().length > 0 || 'This run has no other branch.',
    run: () => {
      const [branch] = player.branches();
      if (branch) player.switchTo(branch.id);
      store.getState().dismissActions();
    },
  },
];
