import type { GroupId } from '../../sim/aurora/volume/record.ts';
import type { AppState } from '../store/app-store.ts';
import { canPresent } from '../store/navigation/screen.ts';
import type { OpenedValue } from './opened-choice.ts';

export interface PageDisplayOptions {
  /** True in presentation mode, which magnifies the page for an audience. */
  readonly isPresenting: boolean;
  /** The protection group to show, or null to let `deriveSandboxState` choose. */
  readonly group: GroupId | null;
  readonly opened: OpenedValue;
}

export const displayOptionsOf = (state: AppState): PageDisplayOptions => ({
  isPresenting: state.presenting && canPresent(state.screen),
  group: state.focusPinned && state.focusGroup !== 'all' ? state.focusGroup : null,
  opened: state.opened,
});
