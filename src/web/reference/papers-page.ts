import { escapeXml } from '../../graphics/render/escape-xml.ts';
import { APPENDIX_TITLES, MISCONCEPTIONS_INTRO } from '../../lessons/course/contents.ts';
import { GLOSSARY, glossaryAnchor } from '../../lessons/glossary/glossary.ts';
import { isStepName } from '../../lessons/names.ts';
import {
  RELATED_SYSTEM_COMPARISONS,
  type RelatedSystemComparison,
} from '../../lessons/papers/comparisons.ts';
import { PAPER_GUIDE, type PaperGuideRow } from '../../lessons/papers/guide.ts';
import { PAPERS, type PaperYear } from '../../lessons/papers/papers.ts';
import { plural } from '../../text/format.ts';
import { type CaptionTerm, splitAtTerms } from '../../text/terms.ts';
import { glyphSvg } from './glyphs.ts';
import { misconceptionListHtml } from './misconceptions.ts';
import { sourceLinkHtml, wrapInPageLayout } from './page-layout.ts';

const COMPARISONS_TITLE = 'Aurora compared with other systems';

type TermLinker = ReturnType<typeof createTermLinker>;

function rowHtml(row: PaperGuideRow, linkTerms: TermLinker): string {
  const { id, section, exhibits = [], claim, caveat, glyph, fragment } = row;
  const note = caveat ? `<p class="caveat">${escapeXml(caveat)}</p>` : '';
  return `<li id="${id}">${glyphSvg(glyph)}
<div><p class="location">${[`§${section}`, ...exhibits].join(' · ')}</p><p class="claim">${linkTerms(claim)}</p>${note}</div>
<a class="run" href="./${escapeXml(fragment)}" aria-label="Run it: ${escapeXml(claim)}">Run it</a></li>`;
}

function paperHtml(year: PaperYear): string {
  const { title, url, notSimulated } = PAPERS[year];
  const rows = PAPER_GUIDE.filter(({ paper }) => paper === year);
  const linkTerms = createTermLinker();
  return `<section id="sigmod-${year}" aria-labelledby="sigmod-${year}-title">
<h2 id="sigmod-${year}-title">SIGMOD ${year}</h2>
<p class="subtitle">${sourceLinkHtml({ label: title, url })}</p>
<ol class="claims">
${rows.map((row) => rowHtml(row, linkTerms)).join('\n')}
</ol>
<p class="subtitle">${escapeXml(notSimulated)}</p>
</section>`;
}

const comparisonHtml = ({ id, title, text, sources }: RelatedSystemComparison): string =>
  `<article id="${id}">
<h3>${escapeXml(title)}</h3>
<p>${createTermLinker()(text)}</p>
<p class="source"><span>${plural(sources.length, 'Source')}: ${sources.map(sourceLinkHtml).join('; ')}</span></p>
</article>`;

export const papersPage = () =>
  wrapInPageLayout(
    'papers.html',
    `<div class="intro">
<h1 class="page-title">Read the papers with Redoscope</h1>
<p class="page-lead">Find the section you’re reading, then watch it run.</p>
<nav aria-label="On this page"><a href="#sigmod-2017">SIGMOD 2017</a> <a href="#sigmod-2018">SIGMOD 2018</a> <a href="#misconceptions">${APPENDIX_TITLES.read}</a> <a href="#other-systems">Other systems</a></nav>
</div>
<div class="papers">
${paperHtml(2017)}
${paperHtml(2018)}
</div>
<section id="misconceptions" aria-labelledby="misconceptions-title">
<h2 id="misconceptions-title">${APPENDIX_TITLES.read}</h2>
<p class="subtitle">${MISCONCEPTIONS_INTRO}</p>
${misconceptionListHtml(({ shownIn }) => `./#${isStepName(shownIn) ? 'ch' : 'q'}=${shownIn}`)}
</section>
<section id="other-systems" aria-labelledby="other-systems-title">
<h2 id="other-systems-title">${COMPARISONS_TITLE}</h2>
<p class="subtitle">Redoscope does not simulate these systems. Statements about Aurora come from the two papers.</p>
<div class="systems">
${RELATED_SYSTEM_COMPARISONS.map(comparisonHtml).join('\n')}
</div>
</section>`,
  );

/** Returns a function that converts text to HTML, and links each term's first use to the glossary. */
function createTermLinker(): (text: string) => string {
  const seen = new Set<CaptionTerm>();
  return (fullText) =>
    splitAtTerms(fullText, seen)
      .map(({ text, term }) =>
        term
          ? `<a class="term" href="./glossary.html#${glossaryAnchor(term)}" title="${escapeXml(GLOSSARY[term].definition)}">${escapeXml(text)}</a>`
          : escapeXml(text),
      )
      .join('');
}
