import { formatStepRef } from '../../lessons/steps/step-ref.ts';
import { isFault } from '../../scenario/acts/acts.ts';
import type { LinkUiSettings } from '../../scenario/links/payload.ts';
import type { Run } from '../../scenario/run.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { AppState, AppStore } from '../store/app-store.ts';
import { formatSelection, parseSelection } from '../store/selection-text.ts';
import { PANEL_NAMES } from '../store/storage.ts';
import { isViewTab, type ViewTab } from '../store/views.ts';

/** Converts the view state to link parameters, omitting default values. */
export function linkUiFromState(state: AppState): LinkUiSettings {
  const { selection, focusGroup, focusPinned, tab, fleet, labQuery, story, isLanding } = state;
  const { question, sliderSteps } = state;
  return {
    ...(story ? { ch: formatStepRef(story) } : {}),
    ...(isLanding && question !== 'copies' ? { q: question } : {}),
    ...(isLanding && sliderSteps.length > 0 ? { set: sliderSteps.join() } : {}),
    ...(selection ? { sel: formatSelection(selection) } : {}),
    ...(focusPinned ? { pg: focusGroup } : {}),
    ...(tab === 'cluster' ? {} : { view: tab }),
    ...(fleet.scale === 'live' ? {} : { fleet: fleet.scale }),
    ...(fleet.form === 'comb' ? {} : { form: fleet.form }),
    ...(tab === 'lab' && labQuery !== '' ? { lab: labQuery } : {}),
    ...panelLinkUi(state),
  };
}

/**
 * Returns the link's `panel` parameter. It is omitted for the default panel, on the landing page,
 * and for a story step, which opens its own panel.
 */
function panelLinkUi({ panel, isLanding, story }: AppState): LinkUiSettings {
  const isDefault = isLanding || story !== null || panel === undefined || panel === 'inspect';
  return isDefault ? {} : { panel: panel ?? 'none' };
}

/** Parses a question's slider positions from a link. An empty entry becomes -1, the default. */
export const sliderStepsFromLink = ({ set }: LinkUiSettings): readonly number[] =>
  typeof set === 'string' ? set.split(',').map((step) => Number(step || -1)) : [];

export const viewTabFromLink = ({ view }: LinkUiSettings): ViewTab =>
  isViewTab(view) ? view : 'cluster';

/**
 * Applies a link's selection, panel, Lab settings, focused protection group, playback rate and
 * theme.
 */
export function applyLinkUi(
  { sel, view, lab, pg, rate, theme, panel }: LinkUiSettings,
  { scenario, interventions }: Run,
  { player, store }: { readonly player: RunPlayer; readonly store: AppStore },
): void {
  const { select, setFocusGroup, setLabQuery, showPanel, applyLinkTheme } = store.getState();
  select(parseSelection(sel));
  // If the link has a panel or a selection, open the panel so that it is visible.
  if (panel === 'none') showPanel(null);
  else if (panel || sel) showPanel(PANEL_NAMES.find((name) => name === panel) ?? 'inspect');
  // A Lab link with no settings and no faults means the `rules` experiment with its defaults. Name
  // the experiment explicitly, because with an empty query the Lab would choose its own initial
  // settings.
  const usesDefaultExperiment = view === 'lab' && !interventions.some(({ act }) => isFault(act));
  setLabQuery(String(lab ?? (usesDefaultExperiment ? 'rules' : '')));
  const { groups } = scenario.config;
  const isValidGroup = typeof pg === 'number' && Number.isInteger(pg) && pg >= 0 && pg < groups;
  setFocusGroup(pg === 'all' || isValidGroup ? pg : null);
  if (typeof rate === 'number' && rate >= 1 && rate <= 1e9) player.setRate(rate);
  applyLinkTheme(theme);
}
