import type { AppState } from './app-store.ts';
import type { PanelName } from './storage.ts';

/** True if the view is of little use without its controls. */
export const needsViewControls = ({ tab }: AppState): boolean => tab === 'lab';

/** Returns the open side panel, or null: this visit's choice, the saved one, or else the view's default. */
export function activePanel(state: AppState): PanelName | null {
  const { panel, settings, selection, followedTxn } = state;
  const { open, isChosen } = settings.panel;
  if (panel !== undefined) return panel;
  if (isChosen || open !== 'inspect') return open;
  return selection || followedTxn !== null || needsViewControls(state) ? 'inspect' : 'account';
}
