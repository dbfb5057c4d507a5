import { useAppState } from './page.ts';
import { useMediaQuery } from './use-media.ts';

/** Returns true if animation is disabled by the user's setting or the system preference. */
export function useReducedMotion(): boolean {
  const motion = useAppState((state) => state.settings.motion);
  const system = useMediaQuery('(prefers-reduced-motion: reduce)');
  return motion === 'system' ? system : motion === 'reduced';
}
