import { differsOnlyInLeftOut } from '../../scenario/acts/left-out.ts';
import { flushImmediateEvents } from '../run/skip.ts';
import { hasStartedOver, undoStartOver } from '../run/start-over.ts';
import { undoAndReturn } from '../run/undo-and-return.ts';
import { answerNow } from '../sql-console/answer-now.ts';
import { isPausedOrWaiting, playUntilReply } from '../sql-console/play-until-reply.ts';
import { showView } from '../store/covered-view.ts';
import type { CommandContext, CommandSpec } from './command.ts';
import { commandSubject, entityActionCommands } from './entity-actions.ts';

export function faultCommands(context: CommandContext): readonly CommandSpec[] {
  const commands = entityActionCommands(context, 'Fault');
  const prompt = killPrompt(context);
  /** X kills or restarts its node, instance or zone. Without one, it says how to kill. */
  const resolve = (): CommandSpec => {
    const subject = commandSubject(context);
    const id = subject?.kind === 'zone' ? 'crash-zone' : 'crash';
    return (subject && commands.find((command) => command.id === id)) ?? prompt;
  };
  const crash: Partial<CommandSpec> = {
    title: () => resolve().title(),
    enabled: () => resolve().enabled?.() ?? true,
    isPressed: () => resolve().isPressed?.() ?? false,
    run: () => resolve().run(),
  };
  return [
    ...commands.map((command) => (command.id === 'crash' ? { ...command, ...crash } : command)),
    ...historyCommands(context),
  ];
}

const killPrompt = ({ store, director }: CommandContext): CommandSpec => ({
  id: 'crash',
  title: () => 'Kill a node',
  run: () => {
    const { setAsTable, toast } = store.getState();
    showView(store, director, 'cluster');
    setAsTable(false);
    toast('Click a node, an instance or a zone to kill it.');
  },
});

const historyCommands = ({ player, store, stepper }: CommandContext): readonly CommandSpec[] => [
  {
    id: 'undo',
    title: () => 'Undo last action',
    keywords: ['undo the last intervention'],
    keys: ['Ctrl+Z'],
    enabled: () => player.canUndo() || 'There is nothing to undo.',
    run: () => {
      if (stepper.isActive()) void stepper.undo();
      else if (hasStartedOver(player)) player.keepPlayingAcross(() => undoStartOver(player));
      else if (store.getState().screen.kind === 'first')
        player.keepPlayingAcross(() => undoAndReturn(player));
      else player.undo();
      store.getState().dismissActions();
    },
  },
  {
    id: 'redo',
    title: () => 'Redo',
    keys: ['Ctrl+Shift+Z', 'Ctrl+Y'],
    enabled: () => player.canRedo() || 'There is nothing to redo.',
    run: () => {
      const wasPaused = isPausedOrWaiting(player);
      player.batch(() => {
        const before = player.run();
        player.redo();
        if (differsOnlyInLeftOut(before, player.run())) return;
        const last = player.run().interventions.at(-1);
        if (last?.act.op === 'sql') void answerNow({ player, stepper });
        else if (wasPaused && last) playUntilReply(player, store, last.act);
        flushImmediateEvents(player);
      });
    },
  },
  {
    id: 'switch-back',
    title: () => 'Switch back to the previous branch',
    enabled: () => player.branches().length > 0 || 'This run has no other branch.',
    run: () => {
      const [branch] = player.branches();
      if (branch) player.switchToBranch(branch.id);
      store.getState().dismissActions();
    },
  },
];
