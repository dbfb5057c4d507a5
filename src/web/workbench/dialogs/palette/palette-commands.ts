import type { Command } from '../../../../app/commands/command.ts';
import { ACTION_PROVIDERS } from '../../../../scenario/acts/acts.ts';
import { commandEntryId } from './palette-actions.ts';
import type { PaletteEntry } from './palette-entries.ts';
import { COMMAND_KEYWORDS } from './palette-keywords.ts';

/** The registry of commands, each that can be found as a line. */
export const commandEntries = (commands: readonly Command[]): readonly PaletteEntry[] =>
  commands.filter(isSearchable).map(commandEntry);

function commandEntry(command: Command): PaletteEntry {
  const enabled = command.enabled();
  return {
    id: commandEntryId(command),
    name: command.title(),
    category: categoryOf(command),
    keywords: [...(command.keywords ?? []), ...(COMMAND_KEYWORDS[command.id] ?? [])],
    keys: command.keys[0],
    disabledReason: enabled === true ? undefined : enabled,
    changesRun: MUTATING_GROUPS.has(command.group),
    needsWorkbench: needsWorkbench(command),
    onSelect: () => void command.run(),
  };
}

const MUTATING_GROUPS: ReadonlySet<Command['group']> = new Set(['Fault', 'Workload'] as const);

const categoryOf = ({ id, group }: Command): string => {
  if (group === 'Copy') return 'share';
  return /^(?:view|panel)(?=-)/.exec(id)?.[0] ?? 'command';
};

/** What each act is called besides, by whatever it is offered as. */
const ACT_KEYWORDS = new Map(
  ACTION_PROVIDERS.flatMap((provider) =>
    'synonyms' in provider ? [[provider.id, provider.synonyms]] : [],
  ),
);

export const searchKeywordsFor = (id: string): readonly string[] => [
  ...(COMMAND_KEYWORDS[id] ?? []),
  ...(ACT_KEYWORDS.get(id) ?? []),
];

/** Not itself, nor what goes through the themes one by one, nor what leads to groups that are not there. */
const isSearchable = ({ id, enabled }: Command): boolean =>
  !['palette', 'theme'].includes(id) && (!id.startsWith('focus-group-') || enabled() === true);

/** Of the commands about looking, those that are good for the simple stage, too. */
const LANDING_COMMAND_IDS = new Set(['escape', 'menu']);

/** Whether the simple stage would not show what a command does. */
const needsWorkbench = ({ id, group }: Command): boolean =>
  (group === 'Inspect' && !LANDING_COMMAND_IDS.has(id)) ||
  id === 'filter' ||
  id.startsWith('panel');
