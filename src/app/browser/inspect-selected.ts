import { activePanel } from '../store/active-panel.ts';
import type { AppStore } from '../store/app-store.ts';

/** Opens the Inspect panel for a new selection. Clearing the selection returns to “What happened”. */
export function openInspectorOnSelect(store: AppStore): void {
  store.subscribe((state, previous) => {
    const { selection, hidesTools, showPanel } = state;
    if (selection === previous.selection || hidesTools) return;
    if (selection) showPanel('inspect');
    else if (state.panel === 'inspect' && activePanel({ ...state, panel: undefined }) === 'account')
      showPanel(undefined);
  });
}
