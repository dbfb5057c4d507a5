import { reachOf } from './reach.ts';

/**
 * Matches the script tag that holds a scenario file in a standalone page. The tag is empty in the
 * template, `standalone.html`.
 */
const RUN_SCRIPT_TAG = /(<script type="application\/json" id="run">)([^<]*)/;

/** Matches the script tag that holds a `SavedScreen`. Only these two tags hold user-supplied text. */
const SCREEN_SCRIPT_TAG = /(<script type="application\/json" id="screen">)([^<]*)/;

/**
 * Escapes "<" so that the JSON cannot close its script tag, and non-ASCII characters so that the
 * page reads the same in any encoding.
 */
const escapeJsonForHtml = (json: string): string =>
  json.replace(
    /[<\u007f-\uffff]/g,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

/** Embeds a scenario file in a page, replacing any existing one. */
export const embedScenarioInHtml = (html: string, file: string): string =>
  html.replace(RUN_SCRIPT_TAG, (_, tag: string) => tag + escapeJsonForHtml(file));

/** Returns the scenario file embedded in a page, or an empty string if there is none. */
export const extractScenarioFromHtml = (html: string): string =>
  RUN_SCRIPT_TAG.exec(html)?.[2]?.trim() ?? '';

export const embedScreenInHtml = (html: string, json: string): string =>
  html.replace(SCREEN_SCRIPT_TAG, (_, tag: string) => tag + escapeJsonForHtml(json));

/** Returns an empty string for a page that plays only a run, and for any other text. */
export const extractScreenFromHtml = (html: string): string =>
  /^\s*(\{.*)/s.exec(SCREEN_SCRIPT_TAG.exec(html)?.[2] ?? '')?.[1] ?? '';

/**
 * Returns the directory of the first HTTP or HTTPS URL in a text. Returns null if there is no such
 * URL or it points to localhost.
 */
export function findPublicBaseUrl(text: string): string | null {
  const [url = ''] = /https?:\/\/[^\s#"<>]+/.exec(text) ?? [];
  if (reachOf(url) === 'computer') return null;
  const { origin, pathname } = new URL('./', url);
  return origin + pathname;
}
