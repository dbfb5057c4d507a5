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
import type { Command, CommandContext } from './command.ts';
import { faultCommands } from './fault.ts';
import { adaptToLog, adaptToPractice } from './fixed-runs.ts';
import { generalCommands } from './general.ts';
import { inspectCommands } from './inspect.ts';
import { lessonCommands } from './lessons.ts';
import { pageReconstructionCommand } from './page-reconstruction.ts';
import { playbackOptionCommands } from './playback-options.ts';
import { timeCommands } from './time.ts';
import { toggleToolsCommand } from './toggle-tools.ts';
import { workloadCommands } from './workload.ts';

/** Creates all commands, in the order in which the help dialog lists them. */
export function createCommands(
  context: CommandContext,
  practice: PracticeController,
): readonly Command[] {
  const all = [
    ...timeCommands(context),
    ...playbackOptionCommands(context),
    ...workloadCommands(context),
    pageReconstructionCommand(context),
    ...faultCommands(context),
    ...inspectCommands(context),
    ...lessonCommands(context),
    ...generalCommands(context),
    toggleToolsCommand(context),
    ...appearanceCommands(context),
  ].map((spec): Command => ({ keys: [], enabled: () => true, ...spec }));
  return all.map((command) =>
    withEnabledCheck(adaptToPractice(adaptToLog(command, context), practice), context.store),
  );
}

/**
 * Wraps a command so that invoking it while it is disabled shows the reason in a toast instead of
 * running it.
 */
const withEnabledCheck = (command: Command, store: AppStore): Command => ({
  ...command,
  run: () => {
    const enabled = command.enabled();
    if (enabled === true) return command.run();
    store.getState().toast(enabled, { tone: 'problem' });
  },
});
