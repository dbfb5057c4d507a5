import type { AppStore } from '../store/app-store.ts';
import { generalCommands } from './about.ts';
import { appearanceCommands } from './appearance.ts';
import type { Command, CommandContext } from './command.ts';
import { playbackOptionCommands } from './course.ts';
import { faultCommands } from './fault.ts';
import { inspectCommands } from './look.ts';
import { pageReconstructionCommand } from './page-from-log.ts';
import { toggleSimpleViewCommand } from './simple.ts';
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
