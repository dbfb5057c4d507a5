import { statusAnnouncement } from '../feeds/announcer.ts';
import { currentWorkload } from '../run/workload.ts';
import type { DialogName } from '../store/app-store.ts';
import { alwaysEnabled } from './always-enabled.ts';
import type { Command, CommandContext, CommandGroup } from './command.ts';

/** Returns the commands for dialogs, sharing, status announcements, and keyboard focus. */
export function generalCommands(context: CommandContext): readonly Command[] {
  const { shell, store } = context;
  return [
    {
      id: 'copy-link',
      group: 'Copy',
      title: () => 'Copy link to this moment',
      keys: ['C'],
      enabled: alwaysEnabled,
      run: () => shell.copyLink(),
    },
    dialogCommand(context, { id: 'share', group: 'Copy', title: 'Share', keys: ['S'] }),
    {
      id: 'print',
      group: 'Copy',
      title: () => 'Print this moment',
      keys: [],
      enabled: alwaysEnabled,
      run: () => shell.print(),
    },
    announceStatusCommand(context),
    {
      id: 'filter',
      group: 'Page',
      title: () => 'Filter events',
      keys: ['/'],
      enabled: alwaysEnabled,
      run: () => shell.focusFilter(),
    },
    focusRegionCommand(context, 1),
    focusRegionCommand(context, -1),
    dialogCommand(context, {
      id: 'palette',
      group: 'Page',
      title: 'Search',
      keys: ['Ctrl+K', 'G'],
    }),
    dialogCommand(context, { id: 'help', group: 'Page', title: 'Keyboard shortcuts', keys: ['?'] }),
    dialogCommand(context, {
      id: 'scenario',
      group: 'Page',
      title: 'Scenario settings',
      keys: ['E'],
    }),
    dialogCommand(context, { id: 'settings', group: 'Page', title: 'Settings', keys: [] }),
    dialogCommand(context, { id: 'about', group: 'Page', title: 'About Redoscope', keys: [] }),
    {
      id: 'reload',
      group: 'Page',
      title: () => 'Reload to update Redoscope',
      keys: [],
      enabled: () => store.getState().updateAvailable || 'No newer version has been found.',
      run: () => shell.reload(),
    },
  ];
}

interface DialogSpec {
  readonly id: DialogName;
  readonly group: CommandGroup;
  readonly title: string;
  readonly keys: readonly string[];
}

const dialogCommand = (
  { store }: CommandContext,
  { id, group, title, keys }: DialogSpec,
): Command => ({
  id,
  group,
  title: () => title,
  keys,
  enabled: alwaysEnabled,
  run: () => store.getState().openDialog(id),
});

const announceStatusCommand = ({ player, shell }: CommandContext): Command => ({
  id: 'say-status',
  group: 'Page',
  title: () => 'Announce status to screen reader',
  keys: ['N'],
  enabled: alwaysEnabled,
  run: () =>
    shell.announce(
      statusAnnouncement(player.view(), {
        shownUs: player.shownUs(),
        state: player.state(),
        workload: currentWorkload(player),
      }),
    ),
});

const focusRegionCommand = ({ shell }: CommandContext, direction: 1 | -1): Command => ({
  id: direction === 1 ? 'next-region' : 'previous-region',
  group: 'Page',
  title: () => (direction === 1 ? 'Focus next page region' : 'Focus previous page region'),
  keys: [direction === 1 ? 'F6' : 'Shift+F6'],
  enabled: alwaysEnabled,
  run: () => shell.focusRegion(direction),
});
