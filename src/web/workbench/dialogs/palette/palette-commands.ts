import type { Command } from '../../../../app/commands/command.ts';
import { ACTION_PROVIDERS } from '../../../../scenario/acts/acts.ts';
import { commandItem } from './palette-deeds.ts';
import type { PaletteLine } from './palette-lines.ts';
import { COMMAND_KEYWORDS } from './palette-words.ts';

/** The registry of commands, each that can be found as a line. */
export const commandLines = (commands: readonly Command[]): readonly PaletteLine[] =>
  commands.filter(isOffered).map(commandLine);

function commandLine(command: Command): PaletteLine {
  const enabled = command.enabled();
  return {
    item: commandItem(command),
    name: command.title(),
    is: kindOf(command),
    others: [...(command.keywords ?? []), ...(COMMAND_KEYWORDS[command.id] ?? [])],
    keys: command.keys[0],
    why: enabled === true ? undefined : enabled,
    acts: ACTING.has(command.group),
    inTools: isInTools(command),
    choose: () => void command.run(),
  };
}

const ACTING: ReadonlySet<Command['group']> = new Set(['Fault', 'Workload'] as const);

const kindOf = ({ id, group }: Command): string => {
  if (group === 'Copy') return 'share';
  return /^(?:view|panel)(?=-)/.exec(id)?.[0] ?? 'command';
};

/** What each act is called besides, by whatever it is offered as. */
const ACT_KEYWORDS = new Map(
  ACTION_PROVIDERS.flatMap((offer) => ('synonyms' in offer ? [[offer.id, offer.synonyms]] : [])),
);

export const searchKeywordsFor = (id: string): readonly string[] => [
  ...(COMMAND_KEYWORDS[id] ?? []),
  ...(ACT_KEYWORDS.get(id) ?? []),
];

/** Not itself, nor what goes through the themes one by one, nor what leads to groups that are not there. */
const isOffered = ({ id, enabled }: Command): boolean =>
  !['palette', 'theme'].includes(id) && (!id.startsWith('focus-group-') || enabled() === true);

/** Of the commands about looking, those that are good for the simple stage, too. */
const EVERYWHERE = new Set(['escape', 'menu']);

/** Whether the simple stage would not show what a command does. */
const isInTools = ({ id, group }: Command): boolean =>
  (group === 'Inspect' && !EVERYWHERE.has(id)) || id === 'filter' || id.startsWith('panel');
