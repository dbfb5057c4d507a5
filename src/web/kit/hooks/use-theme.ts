import { useSyncExternalStore } from 'react';
import { prefersDark, watchTheme } from '../../../graphics/host/current-theme.ts';
import { isPrinting } from '../../../graphics/host/printing.ts';
import { composeTheme, type Theme } from '../../../graphics/scene/theme/palettes.ts';
import { useAppState } from './page.ts';

function subscribe(onChange: () => void): () => void {
  const controller = new AbortController();
  watchTheme(onChange, controller.signal);
  return () => controller.abort();
}

/** Returns the current theme, resolved from the user's settings and the system's color scheme. */
export function useTheme(): Theme {
  const { theme, palette } = useAppState((state) => state.settings);
  const system = useSyncExternalStore(subscribe, prefersDark) ? 'dark' : 'light';
  const isOnPaper = useSyncExternalStore(subscribe, isPrinting);
  if (isOnPaper) return composeTheme('light', palette);
  return composeTheme(theme === 'system' ? system : theme, palette);
}
