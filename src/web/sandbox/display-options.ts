import type { AppState } from '../../app/store/app-store.ts';
import { canPresent } from '../../app/store/navigation/screen.ts';
import type { PageDisplayOptions } from './sandbox-page.ts';

export const displayOptionsOf = (state: AppState): PageDisplayOptions => ({
  isPresenting: state.presenting && canPresent(state.screen),
  group: state.focusPinned && state.focusGroup !== 'all' ? state.focusGroup : null,
  opened: state.opened,
});
