import { describe, expect, it } from 'vitest';
import { questionFragment } from '../../app/store/navigation/question-fragment.ts';
import { escapeXml } from '../../graphics/render/escape-xml.ts';
import { MISCONCEPTIONS } from '../../lessons/articles/misconceptions.ts';
import { GLOSSARY, glossaryAnchor, isTermKey } from '../../lessons/glossary/glossary.ts';
import { RELATED_SYSTEM_COMPARISONS } from '../../lessons/papers/comparisons.ts';
import { PAPER_GUIDE } from '../../lessons/papers/guide.ts';
import { glossaryPage } from './glossary-page.ts';
import { papersPage } from './papers-page.ts';

const papers = papersPage().body;
const glossary = glossaryPage().body;

const captures = (html: string, pattern: RegExp): readonly string[] =>
  [...html.matchAll(pattern)].map(([, found = '']) => found);

/**
 * Returns the markup of the element with this id. Assumes that the element contains no nested
 * element with the same tag.
 */
const elementOf = (html: string, id: string): string =>
  new RegExp(`<(\\w+) id="${id}".*?</\\1>`, 's').exec(html)?.[0] ?? '';

function expectEntry(html: string, id: string, texts: readonly string[]): void {
  const element = elementOf(html, id).replace(/<a class="term"[^>]*>([^<]*)<\/a>/g, '$1');
  expect(texts.filter((text) => !element.includes(escapeXml(text)))).toEqual([]);
}

describe.each([
  ['papers.html', papers],
  ['glossary.html', glossary],
])('%s', (_, html) => {
  it('has unique anchors and no broken in-page links', () => {
    const ids = captures(html, / id="([^"]*)"/g);
    expect(ids).toEqual([...new Set(ids)]);
    expect(captures(html, / href="#([^"]*)"/g).filter((id) => !ids.includes(id))).toEqual([]);
  });

  it('links back to the app and contains no scripts', () => {
    expect(html).toContain('href="./"');
    expect(html).not.toMatch(/<script|undefined/);
  });
});

it('shows each row of the guide with a link to its run', () => {
  for (const { id, section, exhibits = [], claim, caveat = '', fragment } of PAPER_GUIDE)
    expectEntry(papers, id, [`§${section}`, ...exhibits, claim, caveat, `./${fragment}`]);
});

it('shows each misconception and each comparison with its sources', () => {
  for (const { id, claim, correction, source, shownIn } of MISCONCEPTIONS)
    expectEntry(papers, `read-${id}`, [
      claim,
      correction,
      source,
      `./${questionFragment(shownIn)}`,
    ]);
  for (const { id, title, text, sources } of RELATED_SYSTEM_COMPARISONS)
    expectEntry(papers, id, [title, text, ...sources.map(({ url }) => url)]);
});

it('links terms in the guide to their glossary entries', () => {
  const linked = captures(papers, /href="\.\/glossary\.html#([^"]*)"/g);
  expect(linked).toEqual(expect.arrayContaining([glossaryAnchor('SCL'), glossaryAnchor('PGCL')]));
  expect(linked.filter((id) => elementOf(glossary, id) === '')).toEqual([]);
});

it('shows each glossary entry at its anchor, with its source and a link to its run', () => {
  for (const key of Object.keys(GLOSSARY).filter(isTermKey)) {
    const { term, definition, source, demoLink } = GLOSSARY[key];
    expectEntry(glossary, glossaryAnchor(key), [term, definition, source.label, `./${demoLink}`]);
  }
});
