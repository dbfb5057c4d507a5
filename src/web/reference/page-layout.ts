import { APPENDIX_TITLES } from '../../lessons/contents.ts';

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

/** The body of a reference page: the shared header and footer around its content. */
export const wrapInPageLayout = (
  current: PageFile,
  content: string,
): { readonly body: string } => ({
  body: `${headerHtml(current)}\n<main>\n${content}\n</main>\n${FOOTER_HTML}`,
});
