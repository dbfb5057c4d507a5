import type { TxnId } from '../../sim/database/ids.ts';
import { activePanel } from '../store/active-panel.ts';
import type { AppState, EntityRef } from '../store/app-store.ts';
import { shownView, showView } from '../store/covered-view.ts';
import type { PanelName } from '../store/storage.ts';
import { isClusterDiagramVisible } from '../store/ui-state.ts';
import { VIEW_TABS } from '../store/views.ts';
import type { CommandContext, CommandSpec } from './command.ts';
import { zoomCommands } from './zoom.ts';

const GROUP_KEYS = [1, 2, 3, 4, 5, 6, 7, 8, 9] as const;

export function inspectCommands(context: CommandContext): readonly CommandSpec[] {
  const { store, director } = context;
  return [
    ...VIEW_TABS.map(
      (view, i): CommandSpec => ({
        id: `view-${view.id}`,
        title: () => `${view.title} view`,
        keys: [`${i + 1}`],
        isPressed: () => shownView(store, director) === view.id,
        run: () => showView(store, director, view.id),
      }),
    ),
    {
      id: 'as-table',
      title: () =>
        store.getState().asTable ? 'Show the view as a diagram' : 'Show the view as a table',
      keys: ['Shift+T'],
      isPressed: () => store.getState().asTable,
      run: () => store.getState().setAsTable(!store.getState().asTable),
    },
    {
      id: 'legend',
      title: () => (store.getState().legend ? 'Hide the legend' : 'Show the legend'),
      isPressed: () => store.getState().legend,
      run: () => store.getState().setLegend(!store.getState().legend),
    },
    {
      id: 'bill',
      title: () => 'Show estimated cost',
      run: () => {
        showView(store, director, 'metrics');
        store.getState().setAsTable(false);
        store.getState().setBillOpen(true);
      },
    },
    ...zoomCommands(context),
    ...GROUP_KEYS.map((digit) => focusGroupCommand(context, digit)),
    selectCommand(context),
    menuCommand(context),
    followWriteCommand(context),
    escapeCommand(context),
    ...panelCommands(context),
  ];
}

function focusGroupCommand({ player, store }: CommandContext, digit: number): CommandSpec {
  const group = digit - 1;
  return {
    id: `focus-group-${group}`,
    title: () => `Show protection group ${group}`,
    keys: [`Shift+${digit}`],
    enabled: () =>
      group < player.view().groups.length || `This volume has no protection group ${group}.`,
    isPressed: () => store.getState().focusGroup === group,
    run: () => store.getState().setFocusGroup(group),
  };
}

/** Enter kills a machine, as a click does, so selecting one takes another key. */
const selectCommand = ({ shell, store }: CommandContext): CommandSpec => ({
  id: 'select',
  title: () => 'Select the focused item',
  stageKeys: ['V'],
  enabled: () =>
    (!store.getState().hidesTools && shell.focusedEntity() !== null) ||
    'With all tools, move the focus to something in the diagram first.',
  run: () => store.getState().select(shell.focusedEntity()),
});

/** Opens the action menu for the focused item, or for the selection if no item has focus. */
function menuCommand({ shell, store }: CommandContext): CommandSpec {
  const subject = (): EntityRef | null => shell.focusedEntity() ?? store.getState().selection;
  return {
    id: 'menu',
    title: () =>
      shell.focusedEntity() ? 'Actions for the focused item' : 'Actions for the selected item',
    keys: ['M'],
    stageKeys: ['F2'],
    enabled: () => subject() !== null || 'Select something first.',
    run: () => store.getState().openMenu(subject()),
  };
}

/**
 * Toggles following a single write through the cluster. It follows the selected transaction, or the
 * latest one if none is selected.
 */
function followWriteCommand({ store }: CommandContext): CommandSpec {
  const txnToFollow = (): TxnId | null => {
    const { selection, summary } = store.getState();
    if (selection?.kind === 'transaction') return Number(selection.id);
    const lastTxnRow = summary.eventRows.findLast(
      ({ future, refs }) => !future && refs.txns.length > 0,
    );
    return summary.view?.transactions.at(-1)?.txn ?? lastTxnRow?.refs.txns.at(-1) ?? null;
  };
  return {
    id: 'follow',
    title: () =>
      store.getState().followedTxn === null ? 'Follow one write' : 'Stop following the write',
    enabled: () =>
      store.getState().followedTxn !== null ||
      txnToFollow() !== null ||
      'There is no write to follow yet. Press W to send one.',
    isPressed: () => store.getState().followedTxn !== null,
    run: () =>
      store.getState().followTxn(store.getState().followedTxn === null ? txnToFollow() : null),
  };
}

/**
 * Each press of Escape dismisses one layer, in this order: menu, dialog, legend, opened page or
 * machine, followed write, selection. Outside the workbench, the last layer is the stepper or the
 * lesson, unless a tour is showing it.
 */
const escapeCommand = (context: CommandContext): CommandSpec => ({
  id: 'escape',
  title: () => 'Close, or clear the selection',
  keys: ['Escape'],
  run: () => {
    const state = context.store.getState();
    if (state.menu) state.openMenu(null);
    else if (state.dialog) state.openDialog(null);
    else if (state.legend) state.setLegend(false);
    else if (canExit(context)) closeOrExit(context);
    else if (!closeOpened(state)) clearFollowedOrSelected(state);
  },
});

const canExit = ({ store, director }: CommandContext): boolean =>
  store.getState().hidesTools || director.hasSteps();

function closeOrExit({ store, director }: CommandContext): void {
  if (!closeOpened(store.getState())) void director.escape();
}

/** Returns false if the screen shows no opened machine. */
function closeOpened(state: AppState): boolean {
  if (state.zoomable?.close) return state.zoomable.close();
  if (!state.opened || !isClusterDiagramVisible(state)) return false;
  state.setOpened(null);
  return true;
}

function clearFollowedOrSelected(state: AppState): void {
  if (state.followedTxn === null) state.select(null);
  else state.followTxn(null);
}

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
function panelCommands({ store }: CommandContext): readonly CommandSpec[] {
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
