import { activePanel } from '../../../app/store/settings.ts';
import type { PanelName } from '../../../app/store/storage.ts';
import { useAppState } from './page.ts';
import { useLayoutMode } from './use-layout-mode.ts';

/** The panel in sight. A phone, however it is held, has room for one only when somebody asks for it. */
export function useOpenPanel(): PanelName | null {
  const layoutMode = useLayoutMode();
  const isPhone = layoutMode === 'narrow' || layoutMode === 'short';
  return useAppState((state) => (isPhone ? (state.panel ?? null) : activePanel(state)));
}
