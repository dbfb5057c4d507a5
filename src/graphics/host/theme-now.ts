import { PALETTES, type PaletteName, type Theme, themeOf } from '../scene/theme/palettes.ts';

const DARK = matchMedia('(prefers-color-scheme: dark)');

/** What the page wears now: `theme.js` and the settings write it on the root element. */
export function themeNow(): Theme {
  const { theme, palette } = document.documentElement.dataset;
  const dark = theme === 'system' || theme === undefined ? DARK.matches : theme === 'dark';
  const name = PALETTES.find((each): each is PaletteName => each === palette) ?? 'aurora';
  return themeOf(dark ? 'dark' : 'light', name);
}

/** Calls whenever it may wear something else, until the signal is given. */
export function watchTheme(changed: () => void, signal: AbortSignal): void {
  const worn = new MutationObserver(changed);
  worn.observe(document.documentElement, { attributeFilter: ['data-theme', 'data-palette'] });
  DARK.addEventListener('change', changed, { signal });
  signal.addEventListener('abort', () => worn.disconnect());
}
