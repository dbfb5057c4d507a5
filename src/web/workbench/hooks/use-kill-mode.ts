import { isClickToKillActive } from '../../../app/store/ui-state.ts';
import { useAppState } from '../../kit/hooks/page.ts';

/** Returns true if clicking an entity in the current view kills it. */
export const useKillMode = (): boolean => useAppState(isClickToKillActive);
