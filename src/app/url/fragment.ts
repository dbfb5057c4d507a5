/**
 * The part of routing that needs no link codec, so that the first script can choose which code to
 * load. `route.ts` parses and formats the rest.
 */

/**
 * Matches a Redoscope URL fragment, even if it is corrupted or its "#" was percent-encoded. Does
 * not match unrelated fragments such as "#top".
 */
const APP_FRAGMENT_PATTERN =
  /(#|%23)(?=\W*(v\d|v$|(ch|q|t|tour|play|simple)\W)|.*(%|\.[djz]\.)).*/is;

/** Returns the Redoscope fragment of a URL, or an empty string if there is none. */
export const fragmentOf = (url: string): string => APP_FRAGMENT_PATTERN.exec(url)?.[0] ?? '';

export const withoutFragment = (url: string): string =>
  url.replace(APP_FRAGMENT_PATTERN, '').replace(/#.*/s, '');

/** The front end that a URL asks for. `default` leaves the choice to the user's settings. */
type FrontEnd = 'embed' | 'simple' | 'workbench' | 'default';

export function frontEndOf(url: string): FrontEnd {
  if (/([#&;]|%26)embed/i.test(/#.*/s.exec(url)?.[0] ?? '')) return 'embed';
  const fragment = fragmentOf(url);
  if (fragment === '') return 'default';
  return /simple(=|%)(3D)*1|^\W*(23)?(q|ch)(=|%)/i.test(fragment) ? 'simple' : 'workbench';
}

/** Opens the first screen as a visitor without a link sees it. `#q=1` keeps its published run. */
export const HOME_FRAGMENT = '#q=home';

/** The key in session storage that describes the history entry that was left last. */
export const LAST_ENTRY_KEY = 'redoscope:last-entry';
