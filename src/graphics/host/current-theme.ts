import {
  composeTheme,
  PALETTE_NAMES,
  type PaletteName,
  type Theme,
} from '../scene/theme/palettes.ts';
import { isPrinting, watchPrinting } from './printing.ts';

const PREFERS_DARK = matchMedia('(prefers-color-scheme: dark)');

/** True if the system asks for a dark theme, or the browser or an extension forces one. */
const prefersDark = (): boolean =>
  PREFERS_DARK.matches || 'prefersDark' in document.documentElement.dataset;

/**
 * Returns the active theme, from the attributes that `theme.js` and the settings put on the root
 * element.
 */
export function currentTheme(): Theme {
  const { theme, palette } = document.documentElement.dataset;
  const dark = theme === 'system' || theme === undefined ? prefersDark() : theme === 'dark';
  const name = PALETTE_NAMES.find((each): each is PaletteName => each === palette) ?? 'aurora';
  return composeTheme(dark && !isPrinting() ? 'dark' : 'light', name);
}

/** Calls `onChange` whenever the theme may have changed, until `signal` is aborted. */
export function watchTheme(onChange: () => void, signal: AbortSignal): void {
  const observer = new MutationObserver(onChange);
  observer.observe(document.documentElement, {
    attributeFilter: ['data-theme', 'data-palette', 'data-prefers-dark'],
  });
  watchPrinting(onChange, signal);
  PREFERS_DARK.addEventListener('change', onChange, { signal });
  signal.addEventListener('abort', () => observer.disconnect());
}
