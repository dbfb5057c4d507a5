import { gzipSync } from 'node:zlib';
import { describe, expect, it, vi } from 'vitest';
import { parseRoute } from '../../app/url/route.ts';
import type { DisplayItem, Scene } from '../../graphics/scene/drawing/display-list.ts';
import { MISCONCEPTIONS } from '../../lessons/articles/misconceptions.ts';
import { CHAPTERS } from '../../lessons/chapters/chapters.ts';
import type { StepName } from '../../lessons/chapters/model/step-ref.ts';
import { QUESTIONS } from '../../lessons/course/order.ts';
import { questionScreenTitle } from '../../lessons/course/question-text.ts';
import { GLOSSARY, glossaryAnchor, isTermKey } from '../../lessons/glossary/glossary.ts';
import { proseToPlainText } from '../../lessons/glossary/prose.ts';
import { stepTexts } from '../../lessons/glossary/step-texts.ts';
import { PUZZLES } from '../../lessons/puzzles/puzzles.ts';
import { RELEASED_STEPS } from '../../lessons/released/released-steps.testkit.ts';
import { STORY } from '../../lessons/story/order.ts';
import { walkStory } from '../questions/story/story.testkit.ts';
import { chapterHtml } from './chapter.ts';
import { SvgFragmentPool } from './svg-fragment-pool.ts';
import { ThemeVariables } from './theme-variables.ts';
import { transcript } from './transcript.ts';

const mergeThemesSpy = vi.spyOn(ThemeVariables.prototype, 'mergeThemes');
const { css, body } = await transcript();
const pictures = mergeThemesSpy.mock.calls.map(([light, dark], k) => {
  const merged: Scene = mergeThemesSpy.mock.results[k]?.value;
  return { light, dark, merged };
});
mergeThemesSpy.mockRestore();

const cssVariables = new Map(
  [...css.matchAll(/(--\w+):([^;}]*)/g)].map(([, name = '', value = '']) => [name, value]),
);

/** Returns the visible content of a scene in one theme, with its CSS variables resolved. */
function visibleContent(
  theme: 'light' | 'dark',
  { ground, actors, front, ...sceneProps }: Scene,
): object {
  const resolve = (text: string): string => {
    const resolved = text.replace(/var\((--\w+)\)/, (_, name) => cssVariables.get(name) ?? '');
    const [, light, dark] = /^light-dark\((.*?\)?),(.*)\)$/.exec(resolved) ?? [];
    return (theme === 'light' ? light : dark) ?? resolved;
  };
  const serialize = ({ id, ...item }: DisplayItem): string =>
    JSON.stringify(item, (_, part) => (typeof part === 'string' ? resolve(part) : part));
  const isVisible = (item: string): boolean => /"(?:fill|stroke)":"(?!transparent")/.test(item);
  const background = resolve(sceneProps.background);
  return {
    ...sceneProps,
    background,
    items: [ground, actors, front].flat().map(serialize).filter(isVisible),
  };
}
const captureAll = (pattern: RegExp): readonly string[] =>
  [...body.matchAll(pattern)].map(([, found = '']) => found);
const ids = captureAll(/ id="([^"]*)"/g);
const links = captureAll(/ href="([^"]*)"/g);

/** Strips tags and decodes entities, leaving the text that a browser would show. */
const textOf = (markup: string): string =>
  markup
    .replace(/<[^>]+>/g, '')
    .replaceAll('&quot;', '"')
    .replaceAll('&lt;', '<')
    .replaceAll('&gt;', '>')
    .replaceAll('&amp;', '&');
const visibleText = textOf(body);

const NO_PLACEHOLDER_VALUES: ReadonlyMap<string, string> = new Map();

/** Returns the visible text of a step, with "…" in place of each value taken from the run. */
function articleText(id: string): string {
  const [article = ''] = body.match(new RegExp(`<article [^>]*id="${id}".*?</article>`, 's')) ?? [];
  return textOf(article.replace(/<b class="value">[^<]*<\/b>/g, '…'));
}

/** Matches HTML void elements, which have no closing tag. */
const VOID_ELEMENT = /^(?:meta|link|br|hr|img)$/;

function unclosedTags(markup: string): readonly string[] {
  const open: string[] = [];
  for (const [, end, name = '', selfClosing] of markup.matchAll(/<(\/?)([a-zA-Z]+)[^>]*?(\/?)>/g)) {
    if (selfClosing || VOID_ELEMENT.test(name)) continue;
    if (!end) open.push(name);
    else if (open.pop() !== name) return [...open, name];
  }
  return open;
}

describe('the transcript', () => {
  it('starts with the story, and keeps the anchor of every question', () => {
    expect(captureAll(/<h2 id="(?:q-)?([\w-]+)-title"/g).slice(0, STORY.length + 3)).toEqual([
      ...STORY.map(({ name }) => name),
      ...['contents', 'page', 's04'],
    ]);
    for (const { name } of QUESTIONS) expect(ids).toContain(`q-${name}`);
  });

  it('has every caption of the story', async () => {
    for (const { headline, detail } of await walkStory())
      expect(visibleText).toContain(`${headline} ${detail}`);
  });

  it('has every chapter, each with a link that opens its first step', () => {
    for (const { id, steps } of CHAPTERS) {
      expect(ids).toContain(id);
      expect(links).toContain(`./#ch=${id}.${steps[0].id}`);
      expect(visibleText).toContain(questionScreenTitle(id as StepName));
    }
  });

  it.each(CHAPTERS.map((chapter) => [chapter.id, chapter] as const))(
    'includes the full text of every step of %s',
    (id, { question, steps }) => {
      expect(visibleText).toContain(question);
      for (const step of steps) {
        const article = articleText(`${id}-${step.id}`);
        // The transcript omits hints, because they describe controls in the app.
        const texts = stepTexts(step);
        for (const text of [step.title, ...texts]) {
          expect(article).toContain(proseToPlainText(text, NO_PLACEHOLDER_VALUES));
        }
      }
    },
  );

  it.each([
    [
      'misconceptions',
      MISCONCEPTIONS.flatMap(({ claim, correction, source }) => [claim, correction, source]),
    ],
    [
      'glossary terms',
      Object.values(GLOSSARY).flatMap(({ term, definition }) => [term, definition]),
    ],
    ['puzzles', PUZZLES.flatMap(({ title, goal }) => [title, goal])],
  ])('includes all %s', (_, texts) => {
    expect(texts.filter((text) => !visibleText.includes(text))).toEqual([]);
  });

  it('keeps the anchors of the glossary, the misconceptions and the former recap', () => {
    const recap = ['q-copies', 'recap', 'recap-writes', 'recap-storage', 'recap-passages'];
    const termAnchors = Object.keys(GLOSSARY).filter(isTermKey).map(glossaryAnchor);
    expect(ids).toEqual(expect.arrayContaining([...recap, 'read', 'glossary', ...termAnchors]));
    expect(links).toContain('./papers.html');
  });

  it('keeps the anchors of the removed questions and chapters', () => {
    const anchors = ['q-write', 'q-mysql', 'q-zone', 'q-repair', 's00', 's01', 's13'];
    expect(ids).toEqual(expect.arrayContaining(anchors));
  });

  it('names chapters without numbers', () => {
    expect(visibleText).not.toMatch(/\bchapters? \d/i);
  });

  it('warns in exactly the steps that break a rule on purpose', () => {
    const warned = captureAll(/<h3 id="([^"]*)-title">.*\n<p class="warning">/g);
    expect(warned.toSorted().join(' ')).toBe(
      's16-change s16-evict s16-gone s17-drawn s17-lost s18-ask s18-commit s18-lost s19-join s19-miss s19-write',
    );
  });

  it('keeps the anchor of every released step', () => {
    const anchors = RELEASED_STEPS.map(({ chapter, step }) => `${chapter}-${step}`);
    expect(ids).toEqual(expect.arrayContaining(anchors));
  });

  it('links to each misconception that a chapter corrects from exactly one step', () => {
    const linkedIds = captureAll(/class="misconception"[^>]*>[^<]*<a href="#read-(\d+)"/g);
    const inOrder = linkedIds.toSorted((a, b) => Number(a) - Number(b));
    const inChapters = MISCONCEPTIONS.filter(({ shownIn }) => shownIn.includes('.'));
    expect(inOrder).toEqual(inChapters.map(({ id }) => id));
  });

  it('contains no unresolved placeholders, term markup, or invalid values', () => {
    expect(visibleText).not.toMatch(/\{\w+\}|\[\[|\]\]|undefined|NaN/);
  });

  it('has unique ids and no broken links', () => {
    expect(ids.toSorted()).toEqual([...new Set(ids)].toSorted());
    const anchorLinks = links.filter((link) => link.startsWith('#')).map((link) => link.slice(1));
    expect(anchorLinks.filter((id) => !ids.includes(id))).toEqual([]);
    const names = CHAPTERS.flatMap(({ id, steps }) => steps.map((step) => `${id}.${step.id}`));
    const stepLinks = links.filter((link) => link.startsWith('./#ch='));
    const others = links.filter((link) => !/^(#|https:|\.\/($|#ch=|#q=|papers\.html$))/.test(link));
    expect(others).toEqual([]);
    for (const link of stepLinks) {
      const route = parseRoute(link);
      expect(names).toContain(route?.kind === 'lesson' && route.screen.lesson);
    }
    const missingIds = captureAll(/url\(#(\w+)\)/g).filter((id) => !ids.includes(id));
    expect(missingIds).toEqual([]);
  });

  it('describes each figure in its own words, and has one with a timestamp for every step', () => {
    const steps = CHAPTERS.flatMap((chapter) => chapter.steps);
    const descriptions = captureAll(/role="img" aria-label="([^"]+)"/g);
    expect(descriptions).toHaveLength(pictures.length);
    expect(new Set(descriptions).size).toBeGreaterThan(0.9 * pictures.length);
    expect(captureAll(/<time translate="no">(\d[^<]*)<\/time>/g)).toHaveLength(steps.length);
  });

  it('declares every CSS variable that it uses, and contains no scripts', () => {
    const used = new Set(captureAll(/var\((--\w+)\)/g));
    expect([...used].filter((name) => !css.includes(`${name}:`))).toEqual([]);
    expect(body).not.toMatch(/<script|javascript:| on\w+="/);
  });

  it.each(['light', 'dark'] as const)(
    'preserves the appearance of every figure in the %s theme',
    (theme) => {
      expect(pictures.length).toBeGreaterThan(0);
      const differing = pictures.filter((picture) => {
        const expected = JSON.stringify(visibleContent(theme, picture[theme]));
        return expected !== JSON.stringify(visibleContent(theme, picture.merged));
      });
      expect(differing).toHaveLength(0);
    },
  );

  it('closes every tag that it opens', () => {
    expect(unclosedTags(body)).toEqual([]);
    expect(unclosedTags('<p><b></p>')).not.toEqual([]);
  });

  it('stays under 2.4 MB, and 362 KB gzipped', () => {
    expect(body.length).toBeLessThan(2_400_000);
    expect(gzipSync(body).length).toBeLessThan(362_000);
  });

  it('renders a chapter deterministically', () => {
    const render = (): string =>
      chapterHtml(CHAPTERS[0]!, { variables: new ThemeVariables(), shared: new SvgFragmentPool() });
    expect(render()).toBe(render());
  });
});
