/**
 * A web page that has a run in it, as a scenario file. `standalone.html` is such a page without one. Everything else
 * in the page is text of the build: what people wrote is in this place alone.
 */
const RUN_SCRIPT_TAG = /(<script type="application\/json" id="run">)([^<]*)/;

/** Letters of any alphabet as JSON escapes them: the page means the same in whatever encoding it is read. */
const escapeJsonForHtml = (json: string): string =>
  json.replace(
    /[<\u007f-\uffff]/g,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );

/** The page with a scenario file in it, in place of any other. */
export const embedScenarioInHtml = (html: string, file: string): string =>
  html.replace(RUN_SCRIPT_TAG, (_, tag: string) => tag + escapeJsonForHtml(file));

/** The scenario file that is in a page; '' where there is none. */
export const extractScenarioFromHtml = (html: string): string =>
  RUN_SCRIPT_TAG.exec(html)?.[2]?.trim() ?? '';

/** Where everybody finds the page whose address is in a text; null where only one machine does. */
export function findPublicBaseUrl(text: string): string | null {
  const [url = ''] = /https?:\/\/[^\s#"<>]+/.exec(text) ?? [];
  if (!URL.canParse(url)) return null;
  const { hostname, origin, pathname } = new URL('./', url);
  return /^(localhost|127\.[\d.]+|\[::1\])$/.test(hostname) ? null : origin + pathname;
}
