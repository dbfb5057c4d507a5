import type { Command } from '../../../app/commands/command.ts';

/** True if the command has a shortcut. Other commands are available through Search. */
export const hasKeys = ({ keys, stageKeys = [], timelineKeys = [] }: Command): boolean =>
  keys.length + stageKeys.length + timelineKeys.length > 0;

/** True for the shortcut of a protection group that this volume does not have. */
const isForMissingGroup = ({ id, enabled }: Command): boolean =>
  id.startsWith('focus-group-') && enabled() !== true;

/**
 * Returns the commands that the keyboard shortcuts dialog lists. A shortcut can stand in for
 * another command, as X does for kill mode while nothing is selected. Only the shortcut is then
 * listed.
 */
export function listedCommands(commands: readonly Command[]): readonly Command[] {
  const shortcutTitles = new Set(commands.filter(hasKeys).map((command) => command.title()));
  return commands.filter((command) =>
    hasKeys(command) ? !isForMissingGroup(command) : !shortcutTitles.has(command.title()),
  );
}
