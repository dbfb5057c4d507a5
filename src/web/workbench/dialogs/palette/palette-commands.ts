import type { Command } from '../../../../app/commands/command.ts';
import { ACTION_PROVIDERS } from '../../../../scenario/acts/acts.ts';
import type { PaletteEntry } from './palette-entries.ts';
import { COMMAND_KEYWORDS } from './palette-keywords.ts';

export const commandEntries = (commands: readonly Command[]): readonly PaletteEntry[] =>
  commands.filter(isSearchable).map(commandEntry);

function commandEntry(command: Command): PaletteEntry {
  const enabled = command.enabled();
  return {
    id: `do ${command.id}`,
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

/** Search synonyms for each act, keyed by action provider ID. */
const ACT_KEYWORDS = new Map(
  ACTION_PROVIDERS.flatMap((provider) =>
    'synonyms' in provider ? [[provider.id, provider.synonyms]] : [],
  ),
);

export const searchKeywordsFor = (id: string): readonly string[] => [
  ...(COMMAND_KEYWORDS[id] ?? []),
  ...(ACT_KEYWORDS.get(id) ?? []),
];

const isSearchable = ({ id, enabled }: Command): boolean =>
  !['palette', 'theme'].includes(id) && (!id.startsWith('focus-group-') || enabled() === true);

/** The commands in the 'Inspect' group that also work on the sandbox. */
const SANDBOX_COMMAND_IDS = new Set(['escape', 'menu']);

/** True if the command's effect is not visible on the sandbox. */
const needsWorkbench = ({ id, group }: Command): boolean =>
  (group === 'Inspect' && !SANDBOX_COMMAND_IDS.has(id)) ||
  id === 'filter' ||
  id.startsWith('panel');
