import { composeTheme, type Theme } from '../../../graphics/scene/theme/palettes.ts';
import { useAppState } from './page.ts';
import { useMediaQuery } from './use-media.ts';

/** Returns the current theme, resolved from the user's settings and the system's color scheme. */
export function useTheme(): Theme {
  const { theme, palette } = useAppState((state) => state.settings);
  const system = useMediaQuery('(prefers-color-scheme: dark)') ? 'dark' : 'light';
  return composeTheme(theme === 'system' ? system : theme, palette);
}
