import { composeTheme, type Theme } from '../../../graphics/scene/theme/palettes.ts';
import { useAppState } from './page.ts';
import { useMediaQuery } from './use-media.ts';

/** Brightness and palette as the page has them now, by choice or by the system. */
export function useTheme(): Theme {
  const { theme, palette } = useAppState((state) => state.settings);
  const system = useMediaQuery('(prefers-color-scheme: dark)') ? 'dark' : 'light';
  return composeTheme(theme === 'system' ? system : theme, palette);
}
