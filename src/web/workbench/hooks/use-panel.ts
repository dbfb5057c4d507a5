import { activePanel } from '../../../app/store/active-panel.ts';
import type { PanelName } from '../../../app/store/storage.ts';
import { useAppState } from '../../kit/hooks/page.ts';
import { useLayoutMode } from './use-layout-mode.ts';

/** On a phone, in either orientation, no panel is open by default. */
export function useOpenPanel(): PanelName | null {
  const isPhone = useLayoutMode() !== 'wide';
  return useAppState((state) => (isPhone ? (state.panel ?? null) : activePanel(state)));
}
