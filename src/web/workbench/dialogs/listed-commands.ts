import type { Command } from '../../../app/commands/command.ts';

/** True if the command has a shortcut. Other commands are available through Search. */
export const hasKeys = ({ keys, stageKeys = [], timelineKeys = [] }: Command): boolean =>
  keys.length + stageKeys.length + timelineKeys.length > 0;

/** True for the shortcut of a protection group that this volume does not have. */
const isForMissingGroup = ({ id, enabled }: Command): boolean =>
  id.startsWith('focus-group-') && enabled() !== true;

/** Returns the commands that the keyboard shortcuts dialog lists. */
export const listedCommands = (commands: readonly Command[]): readonly Command[] =>
  commands.filter((command) => !isForMissingGroup(command));
