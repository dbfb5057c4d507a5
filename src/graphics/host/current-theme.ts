import {
  composeTheme,
  PALETTE_NAMES,
  type PaletteName,
  type Theme,
} from '../scene/theme/palettes.ts';

const PREFERS_DARK = matchMedia('(prefers-color-scheme: dark)');

/** What the page wears now: `theme.js` and the settings write it on the root element. */
export function currentTheme(): Theme {
  const { theme, palette } = document.documentElement.dataset;
  const dark = theme === 'system' || theme === undefined ? PREFERS_DARK.matches : theme === 'dark';
  const name = PALETTE_NAMES.find((each): each is PaletteName => each === palette) ?? 'aurora';
  return composeTheme(dark ? 'dark' : 'light', name);
}

/** Calls whenever it may wear something else, until the signal is given. */
export function watchTheme(onChange: () => void, signal: AbortSignal): void {
  const observer = new MutationObserver(onChange);
  observer.observe(document.documentElement, { attributeFilter: ['data-theme', 'data-palette'] });
  PREFERS_DARK.addEventListener('change', onChange, { signal });
  signal.addEventListener('abort', () => observer.disconnect());
}
