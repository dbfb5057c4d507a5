import { statusAnnouncement } from '../feeds/announcer.ts';
import { currentWorkload } from '../run/workload.ts';
import { diagnosePlayer } from '../selectors/diagnosis.ts';
import type { DialogName } from '../store/app-store.ts';
import type { CommandContext, CommandSpec } from './command.ts';

export function generalCommands(context: CommandContext): readonly CommandSpec[] {
  const { shell, store } = context;
  const dialog = (id: DialogName, title: string, ...keys: string[]): CommandSpec => ({
    id,
    title: () => title,
    keys,
    run: () => store.getState().openDialog(id),
  });
  return [
    {
      id: 'copy-link',
      group: 'Copy',
      title: () => 'Copy link to this moment',
      keys: ['C'],
      run: () => shell.copyLink(),
    },
    { ...dialog('share', 'Share', 'S'), group: 'Copy' },
    {
      id: 'print',
      group: 'Copy',
      title: () => 'Print this moment',
      run: () => shell.print(),
    },
    ...databaseSizeCommands(context),
    {
      id: 'say-status',
      title: () => 'Announce status to screen reader',
      keys: ['N'],
      run: () => announceStatus(context),
    },
    {
      id: 'filter',
      title: () => 'Filter events',
      keys: ['/'],
      run: () => shell.focusFilter(),
    },
    focusRegionCommand(context, 1),
    focusRegionCommand(context, -1),
    dialog('palette', 'Search', 'Ctrl+K', 'G'),
    dialog('help', 'Keyboard shortcuts', '?'),
    dialog('scenario', 'Scenario settings', 'E'),
    dialog('settings', 'Settings'),
    dialog('about', 'About Redoscope'),
    {
      id: 'reload',
      title: () => 'Reload to update Redoscope',
      enabled: () => store.getState().updateAvailable || 'No newer version has been found.',
      run: () => shell.reload(),
    },
  ];
}

function announceStatus({ player, shell }: CommandContext): void {
  const playback = {
    shownUs: player.shownUs(),
    state: player.state(),
    workload: currentWorkload(player),
  };
  shell.announce(statusAnnouncement(player.view(), playback, diagnosePlayer(player)));
}

const focusRegionCommand = ({ shell }: CommandContext, direction: 1 | -1): CommandSpec => ({
  id: direction === 1 ? 'next-region' : 'previous-region',
  title: () => (direction === 1 ? 'Focus next page region' : 'Focus previous page region'),
  keys: [direction === 1 ? 'F6' : 'Shift+F6'],
  run: () => shell.focusRegion(direction),
});

const databaseSizeCommands = ({ sizes }: CommandContext): readonly CommandSpec[] => [
  {
    id: 'terabyte',
    title: () => 'Open the 1 TB database',
    keywords: ['1 TB', 'terabyte', 'large database', 'whole volume', 'database size', '48 nodes'],
    run: () => sizes.open('1 TB'),
  },
  {
    id: 'ten-gigabytes',
    title: () => 'Open the 10 GB database',
    keywords: ['small database', 'database size'],
    run: () => sizes.open('10 GB'),
  },
];
