/**
 * The reference pages are static HTML, generated at build time, and need no JavaScript.
 * `papers-page.ts` generates the guide to the papers, and `glossary-page.ts` generates the
 * glossary. This file provides their shared header and footer. The glossary and misconception lists
 * are also used by the transcript.
 */

import { escapeXml } from '../../graphics/render/escape-xml.ts';
import { APPENDIX_TITLES } from '../../lessons/course/contents.ts';
import type { SourceCitation } from '../../lessons/glossary/entry.ts';

const PAGES = [
  ['papers.html', APPENDIX_TITLES.papers],
  ['glossary.html', APPENDIX_TITLES.glossary],
] as const;

type PageFile = (typeof PAGES)[number][0];

function headerHtml(current: PageFile): string {
  const links = PAGES.map(
    ([file, title]) =>
      `<a href="./${file}"${file === current ? ' aria-current="page"' : ''}>${title}</a>`,
  );
  return `<header class="site">
<a class="brand" href="./"><img src="./favicon.svg" alt="" width="28" height="28">Redoscope</a>
<p>How Amazon Aurora stores your data</p>
<nav aria-label="Site">${links.join('')}<a class="app" href="./">Open the simulator</a></nav>
</header>`;
}

const FOOTER_HTML = `<footer>
<p>Redoscope is a simulation based on published sources. It is not affiliated with Amazon Web Services, and “Amazon Aurora” is a trademark of its owner.</p>
</footer>`;

/** Wraps a reference page's content in the shared header and footer. */
export const wrapInPageLayout = (current: PageFile, content: string) => ({
  body: `${headerHtml(current)}\n<main>\n${content}\n</main>\n${FOOTER_HTML}`,
});

export const sourceLinkHtml = ({ label, url }: SourceCitation): string =>
  url ? `<a href="${escapeXml(url)}">${escapeXml(label)}</a>` : escapeXml(label);
