import { useAppState } from './page.ts';
import { useMediaQuery } from './use-media.ts';

/** Whether nothing may travel across the stage, by choice or by the system. */
export function useReducedMotion(): boolean {
  const motion = useAppState((state) => state.settings.motion);
  const system = useMediaQuery('(prefers-reduced-motion: reduce)');
  return motion === 'system' ? system : motion === 'reduced';
}
