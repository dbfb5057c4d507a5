import { answerNow } from '../replies/answer-now.ts';
import { isPausedOrWaiting, playUntilReply } from '../replies/play-until-reply.ts';
import { undoAndReturn } from '../run/undo-and-return.ts';
import type { AppState } from '../store/app-store.ts';
import { isClickToKillActive } from '../store/ui-state.ts';
import { flushImmediateEvents } from './acts.ts';
import type { CommandContext, CommandSpec } from './command.ts';
import { entityActionCommands } from './entity-actions.ts';

/**
 * Returns the commands that inject and clear faults, along with undo, redo, and branch switching.
 */
export function faultCommands(context: CommandContext): readonly CommandSpec[] {
  const actionCommands = entityActionCommands(context, 'Fault');
  const killMode = killModeCommand(context);
  /**
   * Picks the command for the X key: it kills or restarts the selected node, instance, or zone.
   * With no selection, it toggles kill mode.
   */
  const resolveCommand = (): CommandSpec => {
    const { selection } = context.store.getState();
    const id = selection?.kind === 'zone' ? 'crash-zone' : 'crash';
    return (selection && actionCommands.find((command) => command.id === id)) ?? killMode;
  };
  const crash: Partial<CommandSpec> = {
    title: () => resolveCommand().title(),
    enabled: () => resolveCommand().enabled?.() ?? true,
    isPressed: () => resolveCommand().isPressed?.() ?? false,
    run: () => resolveCommand().run(),
  };
  return [
    ...actionCommands.map((command) =>
      command.id === 'crash' ? { ...command, ...crash } : command,
    ),
    killMode,
    ...historyCommands(context),
  ];
}

const killModeCommand = ({ store }: CommandContext): CommandSpec => ({
  id: 'kill-mode',
  group: 'Fault',
  title: () =>
    isClickToKillActive(store.getState()) ? 'Exit kill mode' : 'Kill mode: click a node to kill it',
  isPressed: () => isClickToKillActive(store.getState()),
  run: () => store.getState().setKillMode(!isClickToKillActive(store.getState())),
});

const isOnFirstScreen = ({ screen }: AppState): boolean => screen.kind === 'first';

const historyCommands = ({ player, store, stepper }: CommandContext): readonly CommandSpec[] => [
  {
    id: 'undo',
    group: 'Fault',
    title: () => 'Undo last action',
    keywords: ['undo the last intervention'],
    keys: ['Ctrl+Z'],
    enabled: () => player.canUndo() || 'There is nothing to undo.',
    run: () => {
      if (stepper.isActive()) void stepper.undo();
      else if (isOnFirstScreen(store.getState()))
        player.keepPlayingAcross(() => undoAndReturn(player));
      else player.undo();
      store.getState().dismissActions();
    },
  },
  {
    id: 'redo',
    group: 'Fault',
    title: () => 'Redo',
    keys: ['Ctrl+Shift+Z', 'Ctrl+Y'],
    enabled: () => player.canRedo() || 'There is nothing to redo.',
    run: () => {
      const wasPaused = isPausedOrWaiting(player);
      player.batch(() => {
        player.redo();
        const last = player.run().interventions.at(-1);
        if (last?.act.op === 'sql') void answerNow({ player, stepper });
        else if (wasPaused && last) playUntilReply(player, store, last.act);
        flushImmediateEvents(player);
      });
    },
  },
  {
    id: 'switch-back',
    group: 'Fault',
    title: () => 'Switch back to the previous branch',
    enabled: () => player.branches().length > 0 || 'This run has no other branch.',
    run: () => {
      const [branch] = player.branches();
      if (branch) player.switchToBranch(branch.id);
      store.getState().dismissActions();
    },
  },
];
