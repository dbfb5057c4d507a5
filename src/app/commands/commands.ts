/**
 * The command registry: the actions that the user can invoke from the keyboard, the menus, or the
 * search dialog.
 *
 * `command.ts` defines the `Command` interface. Most other files in this folder build one group of
 * commands, which `createCommands` combines into a single list. `keyboard.ts` maps key presses to
 * commands, and `acts.ts` has the helpers for commands that change the run, such as killing a node.
 */

import type { PracticeController } from '../practice/practice-controller.ts';
import type { AppStore } from '../store/app-store.ts';
import { appearanceCommands } from './appearance.ts';
import type { Command, CommandContext, CommandGroup, CommandSpec } from './command.ts';
import { faultCommands } from './fault.ts';
import { adaptToLog, adaptToPractice } from './fixed-runs.ts';
import { generalCommands } from './general.ts';
import { inspectCommands } from './inspect.ts';
import { lessonCommands } from './lessons.ts';
import { pageReconstructionCommand } from './page-reconstruction.ts';
import { playbackOptionCommands } from './playback-options.ts';
import { timeCommands } from './time.ts';
import { workloadCommands } from './workload.ts';

const inGroup = (
  group: CommandGroup,
  ...specs: (CommandSpec | readonly CommandSpec[])[]
): readonly Command[] =>
  specs.flat().map((spec) => ({ group, keys: [], enabled: () => true, ...spec }));

/** Creates all commands, in the order in which the help dialog lists them. */
export function createCommands(
  context: CommandContext,
  practice: PracticeController,
): readonly Command[] {
  const all = [
    ...inGroup('Time', timeCommands(context), playbackOptionCommands(context)),
    ...inGroup('Workload', workloadCommands(context), pageReconstructionCommand(context)),
    ...inGroup('Fault', faultCommands(context)),
    ...inGroup('Inspect', inspectCommands(context)),
    ...inGroup('Lessons', lessonCommands(context)),
    ...inGroup('Page', generalCommands(context), appearanceCommands(context)),
  ];
  return all.map((command) =>
    withEnabledCheck(adaptToPractice(adaptToLog(command, context), practice), context.store),
  );
}

const withEnabledCheck = (command: Command, store: AppStore): Command => ({
  ...command,
  run: () => {
    const enabled = command.enabled();
    if (enabled === true) return command.run();
    store.getState().toast(enabled, { tone: 'problem' });
  },
});
