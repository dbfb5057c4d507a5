import { escapeXml } from '../../graphics/render/escape-xml.ts';
import {
  GLOSSARY,
  type GlossaryEntry,
  glossaryAnchor,
  isTermKey,
} from '../../lessons/glossary/glossary.ts';
import { sourceLinkHtml, wrapInPageLayout } from './page-layout.ts';

const ENTRIES: readonly (GlossaryEntry & { readonly anchor: string })[] = Object.keys(GLOSSARY)
  .filter(isTermKey)
  .map((key) => ({ ...GLOSSARY[key], anchor: glossaryAnchor(key) }))
  .toSorted((a, b) => a.term.localeCompare(b.term, 'en'));

type Entry = (typeof ENTRIES)[number];

function entryHtml({ anchor, term, acronym, definition, source, demoLink }: Entry): string {
  const abbreviation = acronym ? ` <abbr>(${escapeXml(acronym)})</abbr>` : '';
  return `<div id="${anchor}">
<dt>${escapeXml(term)}${abbreviation}</dt>
<dd>${escapeXml(definition)}</dd>
<dd class="source"><a class="run" href="./${demoLink}" aria-label="Show me: ${escapeXml(term)}">Show me</a> <span>Source: ${sourceLinkHtml(source)}</span></dd>
</div>`;
}

/** The transcript includes the same list. */
export const glossaryListHtml = (): string =>
  `<dl class="glossary">\n${ENTRIES.map(entryHtml).join('\n')}\n</dl>`;

const entryLinkHtml = ({ anchor }: Entry, text: string): string =>
  `<a href="#${anchor}">${escapeXml(text)}</a>`;

/** Returns an A–Z index that links to the first entry for each letter. */
function letterIndexHtml(): string {
  const firsts = ENTRIES.filter(({ term }, i) => term[0] !== ENTRIES[i - 1]?.term[0]);
  return firsts.map((entry) => entryLinkHtml(entry, entry.term.charAt(0))).join(' ');
}

/** Entries are listed by full name, but readers of the papers look up terms such as "VDL". */
const abbreviationIndexHtml = (): string =>
  ENTRIES.flatMap((entry) => (entry.acronym ? [{ entry, acronym: entry.acronym }] : []))
    .toSorted((a, b) => a.acronym.localeCompare(b.acronym, 'en'))
    .map(({ entry, acronym }) => entryLinkHtml(entry, acronym))
    .join(' ');

export const glossaryPage = () =>
  wrapInPageLayout(
    'glossary.html',
    `<div class="intro">
<h1 class="page-title">Glossary</h1>
<p class="page-lead">Aurora’s terms, each with its source and a run that shows it.</p>
<nav aria-label="Terms by first letter">${letterIndexHtml()}</nav>
<nav aria-label="Abbreviations">${abbreviationIndexHtml()}</nav>
</div>
${glossaryListHtml()}`,
  );
