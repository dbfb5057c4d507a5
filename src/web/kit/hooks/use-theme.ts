import { useSyncExternalStore } from 'react';
import { currentTheme, watchTheme } from '../../../graphics/host/current-theme.ts';
import type { Theme } from '../../../graphics/scene/theme/palettes.ts';

function subscribe(onChange: () => void): () => void {
  const controller = new AbortController();
  watchTheme(onChange, controller.signal);
  return () => controller.abort();
}

/** Returns the current theme, resolved from the user's settings and the system's color scheme. */
export const useTheme = (): Theme => useSyncExternalStore(subscribe, currentTheme);
