import { isClickToKillActive } from '../../../app/store/look.ts';
import { useApp } from './page.ts';

/** Whether a click on the picture in sight kills. */
export const useKillMode = (): boolean => useApp(isClickToKillActive);
