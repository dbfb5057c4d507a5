/** Converts the view settings of a screen, such as its selection and panel, to and from a link. */

import { replaySettings } from '../../analysis/lab/replay-settings.ts';
import { isFault } from '../../scenario/acts/acts.ts';
import type { LinkUiSettings } from '../../scenario/links/payload.ts';
import type { Run } from '../../scenario/run.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { activePanel } from '../store/active-panel.ts';
import type { AppState, AppStore } from '../store/app-store.ts';
import { isLessonScreen, isSqlScreen, type Screen } from '../store/navigation/screen.ts';
import { formatOpened } from '../store/opened-text.ts';
import { hasLeftStatement, lastTypedAct } from '../store/own-statement-choice.ts';
import { parseOpened } from '../store/parse-opened.ts';
import { formatSelection, parseSelection } from '../store/selection-text.ts';
import { PANEL_NAMES } from '../store/storage.ts';
import type { ViewZoom } from '../store/ui-state.ts';
import type { RunRoute } from './route.ts';

/** Returns a form such as "24,3.5", which is empty if the user has not zoomed. */
const formatViewZoom = ({ scale, x, y, entry }: ViewZoom): string =>
  [...[scale, x, y].map((value) => value && Number(value.toFixed(4))), entry]
    .join()
    .replace(/,+$/, '');

/** Each view limits the values to its own range. */
function parseViewZoom(text: unknown): ViewZoom {
  const parts = `${text}`.split(',');
  const [scale = null, x = null, y = null] = parts.map((part) =>
    /^\d{1,15}(\.\d+)?$/.test(part) ? Number(part) : null,
  );
  return { scale, x, y, entry: parts[3] };
}

/** Converts the view state to link parameters, omitting default values. */
export function linkUiFromState(state: AppState): LinkUiSettings {
  const { screen, selection, focusGroup, focusPinned, hidesTools } = state;
  const cam = formatViewZoom(state.viewZoom);
  return {
    ...(selection && { sel: formatSelection(selection) }),
    ...(state.opened !== undefined && { open: formatOpened(state.opened) }),
    ...(focusPinned && canFocus(screen, focusGroup) && { pg: focusGroup }),
    ...(cam !== '' && { cam }),
    ...(!hidesTools && workbenchUi(state)),
  };
}

function workbenchUi(state: AppState): LinkUiSettings {
  const { tab, labQuery, asTable, followedTxn, selection } = state;
  const implied = impliedPanel(selection !== null);
  const panel = implied ? activePanel(state) : state.panel;
  return {
    ...(tab === 'lab' && labQuery !== '' && { lab: labQuery }),
    ...(panel !== implied && { panel: panel ?? 'none' }),
    ...(asTable && { table: true }),
    ...(followedTxn !== null && { txn: followedTxn }),
    ...(hasLeftStatement(state) && { workload: true }),
  };
}

/** Returns the panel that a link opens if it names none. Undefined means the user's saved choice. */
const impliedPanel = (hasSelection: boolean) => (hasSelection ? 'inspect' : undefined);

/** The cluster picture follows one protection group at a time. A chapter's view may show all. */
const canFocus = (screen: Screen, group: unknown): boolean =>
  group !== 'all' || !isLessonScreen(screen) || screen.kind === 'chapter';

const isIndexBelow = (value: unknown, limit: number): value is number =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 && value < limit;

/** Parses a question's slider positions. An empty entry becomes -1, the default. */
export const sliderStepsFromLink = ({ set }: LinkUiSettings): readonly number[] =>
  typeof set === 'string' ? set.split(',').map((step) => Number(step || -1)) : [];

export const sliderStepsToLink = (steps: readonly number[]): LinkUiSettings =>
  steps.length > 0 ? { set: steps.join() } : {};

/** Applies a link's view settings, playback rate and theme to its screen, which must be open. */
export function applyLinkUi(
  route: RunRoute,
  { player, store }: { readonly player: RunPlayer; readonly store: AppStore },
): void {
  const { screen, ui } = route;
  const { sel, open, cam, pg, rate, theme, present } = ui;
  const state = store.getState();
  state.select(parseSelection(sel));
  state.setViewZoom(parseViewZoom(cam));
  // The volume can grow, so `showRun` checks the group at the link's position.
  const isGroup = pg === 'all' || isIndexBelow(pg, Number.MAX_SAFE_INTEGER);
  state.setFocusGroup(isGroup && canFocus(screen, pg) ? pg : null);
  state.setOpened(parseOpened(open));
  applyWorkbenchUi(route, state);
  if (typeof rate === 'number' && rate >= 1 && rate <= 1e9) player.setRate(rate);
  if (present === true) state.setPresenting(true);
  state.applyLinkTheme(theme);
}

function panelOf(screen: Screen, { panel, sel }: LinkUiSettings): AppState['panel'] {
  if (panel === 'none') return null;
  if (panel) return PANEL_NAMES.find((name) => name === panel) ?? 'inspect';
  return impliedPanel(Boolean(sel)) ?? (isSqlScreen(screen) ? 'sql' : undefined);
}

/**
 * A Lab link without settings compares the rules under its run's faults, or else under the default
 * failures. With an empty query, the Lab would choose its own initial settings.
 */
function impliedLabQuery(run: Run): string {
  if (!run.interventions.some(({ act }) => isFault(act))) return 'rules';
  const { fails, after } = replaySettings(run);
  return `rules?fails=${fails}${after ? `&after=${after}` : ''}`;
}

function applyWorkbenchUi({ screen, run, ui }: RunRoute, state: AppState): void {
  const { lab, table, txn, workload } = ui;
  state.showPanel(panelOf(screen, ui));
  state.setLabQuery(String(lab ?? (state.tab === 'lab' ? impliedLabQuery(run) : '')));
  const isWorkbench = !isLessonScreen(screen);
  state.setAsTable(isWorkbench && table === true);
  state.followTxn(isWorkbench && isIndexBelow(txn, Number.MAX_SAFE_INTEGER) ? txn : null);
  state.leaveStatement(workload === true ? lastTypedAct(run.interventions) : null);
}
