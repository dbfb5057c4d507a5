import { activePanel } from '../../../app/store/settings.ts';
import type { PanelName } from '../../../app/store/storage.ts';
import { useApp } from './page.ts';
import { useArrangement } from './use-arrangement.ts';

/** The panel in sight. A phone, however it is held, has room for one only when somebody asks for it. */
export function usePanel(): PanelName | null {
  const arrangement = useArrangement();
  const isPhone = arrangement === 'narrow' || arrangement === 'short';
  return useApp((state) => (isPhone ? (state.panel ?? null) : activePanel(state)));
}
