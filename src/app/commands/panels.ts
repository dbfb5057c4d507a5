import { panelNow } from '../store/settings.ts';
import type { PanelName } from '../store/storage.ts';
import { always } from './always.ts';
import type { Command, CommandContext } from './command.ts';

const TITLES: Readonly<Record<PanelName, readonly [title: string, ...others: string[]]>> = {
  inspect: ['Inspect', 'inspector', 'details', 'properties'],
  sql: ['SQL', 'console', 'sessions', 'traffic', 'workload'],
  events: ['Events', 'event log', 'what happened', 'narration'],
  story: ['Story', 'questions', 'chapters'],
};

/** The panels beside the picture: each opens, and all are put away by one key, which brings back the last. */
export function panelCommands({ store }: CommandContext): readonly Command[] {
  let last: PanelName = 'inspect';
  const open = (): PanelName | null => panelNow(store.getState());
  return [
    {
      id: 'panel',
      group: 'Page',
      title: () => (open() ? 'Close the panel' : 'Open the panel'),
      keys: ['T'],
      enabled: always,
      pressed: () => open() !== null,
      run: () => {
        const panel = open();
        last = panel ?? last;
        store.getState().openPanel(panel ? null : last);
      },
    },
    ...Object.entries(TITLES).map(([name, [title, ...others]]): Command => {
      const panel = name as PanelName;
      return {
        id: `panel-${name}`,
        group: 'Page',
        title: () => `Open the ${title} panel`,
        others,
        keys: [],
        enabled: always,
        pressed: () => open() === panel,
        run: () => store.getState().openPanel(panel),
      };
    }),
  ];
}
