import type { AppStore } from '../store/app-store.ts';
import { appearanceCommands } from './appearance.ts';
import type { Command, CommandContext } from './command.ts';
import { faultCommands } from './fault.ts';
import { generalCommands } from './general.ts';
import { inspectCommands } from './inspect.ts';
import { pageReconstructionCommand } from './page-reconstruction.ts';
import { playbackOptionCommands } from './playback-options.ts';
import { toggleSimpleViewCommand } from './simple-view.ts';
import { storyCommands } from './story.ts';
import { timeCommands } from './time.ts';
import { workloadCommands } from './workload.ts';

/** Every command there is, in the order of the help dialog. */
export function createCommands(context: CommandContext): readonly Command[] {
  const all = [
    ...timeCommands(context),
    ...playbackOptionCommands(context),
    ...workloadCommands(context),
    pageReconstructionCommand(context),
    ...faultCommands(context),
    ...inspectCommands(context),
    ...storyCommands(context),
    ...generalCommands(context),
    toggleSimpleViewCommand(context),
    ...appearanceCommands(context),
  ];
  return all.map((command) => withEnabledCheck(command, context.store));
}

/** A command that cannot be done now says why instead, however it was reached. */
const withEnabledCheck = (command: Command, store: AppStore): Command => ({
  ...command,
  run: () => {
    const enabled = command.enabled();
    if (enabled === true) return command.run();
    store.getState().toast(enabled, { tone: 'problem' });
  },
});
