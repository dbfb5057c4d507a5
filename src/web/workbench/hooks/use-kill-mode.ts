import { isClickToKillActive } from '../../../app/store/look.ts';
import { useAppState } from './page.ts';

/** Whether a click on the picture in sight kills. */
export const useKillMode = (): boolean => useAppState(isClickToKillActive);
