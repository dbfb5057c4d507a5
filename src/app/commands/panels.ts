import { activePanel } from '../store/active-panel.ts';
import type { PanelName } from '../store/storage.ts';
import type { CommandContext, CommandSpec } from './command.ts';

const PANEL_TITLES: Readonly<Record<PanelName, readonly [title: string, ...others: string[]]>> = {
  account: ['What happened', 'run history', 'history of this run', 'branches', 'without it'],
  inspect: ['Inspect', 'inspector', 'details', 'properties'],
  sql: ['SQL', 'console', 'sessions', 'traffic', 'workload'],
  events: ['Events', 'event log', 'narration'],
};

/**
 * Returns a command to open each side panel, and a toggle that closes the open panel or reopens the
 * last one.
 */
export function panelCommands({ store }: CommandContext): readonly CommandSpec[] {
  let last: PanelName = 'account';
  const currentPanel = (): PanelName | null => activePanel(store.getState());
  return [
    {
      id: 'panel',
      group: 'Page',
      title: () => (currentPanel() ? 'Close the panel' : 'Open the panel'),
      keys: ['T'],
      isPressed: () => currentPanel() !== null,
      run: () => {
        const panel = currentPanel();
        last = panel ?? last;
        store.getState().openPanel(panel ? null : last);
      },
    },
    ...Object.entries(PANEL_TITLES).map(([name, [title, ...keywords]]): CommandSpec => {
      const panel = name as PanelName;
      return {
        id: `panel-${name}`,
        group: 'Page',
        title: () => `Open the ${title} panel`,
        keywords,
        isPressed: () => currentPanel() === panel,
        run: () => store.getState().openPanel(panel),
      };
    }),
  ];
}
