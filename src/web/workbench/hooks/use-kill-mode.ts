import { isClickToKillActive } from '../../../app/store/ui-state.ts';
import { useAppState } from './page.ts';

/** Whether a click on the picture in sight kills. */
export const useKillMode = (): boolean => useAppState(isClickToKillActive);
