import type { AppState } from '../../app/store/app-store.ts';
import type { PageDisplayOptions } from './landing-page.ts';

export const displayOptionsOf = (state: AppState): PageDisplayOptions => ({
  isPresenting: state.presenting && state.isSimpleView,
  group: state.focusPinned && state.focusGroup !== 'all' ? state.focusGroup : null,
  opened: state.opened,
});
