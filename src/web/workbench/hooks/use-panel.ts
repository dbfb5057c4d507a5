import { useSyncExternalStore } from 'react';
import type { AppState } from '../../../app/store/app-store.ts';
import { activePanel } from '../../../app/store/settings.ts';
import type { PanelName } from '../../../app/store/storage.ts';
import { hasActs } from '../../../scenario/run.ts';
import { useAppState, usePage } from '../../kit/hooks/page.ts';
import { useLayoutMode } from './use-layout-mode.ts';

/** True if Inspect is open only by default, and has nothing that the user asked for. */
const isInspectorIdle = (state: AppState): boolean =>
  state.panel === undefined &&
  state.settings.panel.open === 'inspect' &&
  state.tab === 'cluster' &&
  state.selection === null &&
  state.followedTxn === null;

/**
 * Returns the open panel, or null. On a phone, in either orientation, no panel is open by default.
 */
export function useOpenPanel(): PanelName | null {
  const layoutMode = useLayoutMode();
  const isPhone = layoutMode === 'narrow' || layoutMode === 'short';
  const { player } = usePage();
  const hasActions = useSyncExternalStore(player.subscribe, () => hasActs(player.run()));
  return useAppState((state) => {
    if (isPhone) return state.panel ?? null;
    return hasActions && isInspectorIdle(state) ? 'account' : activePanel(state);
  });
}
