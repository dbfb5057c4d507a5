import type { Page } from '@playwright/test';
import { momentLink, tourFragment } from '../../src/app/tours/tour.testkit.ts';
import { examplesIn } from '../../src/tests/repository/docs.testkit.ts';
import { expect, expectAccessible, FIRST_VISIT, test } from '../fixtures.ts';
import { openShareTab } from '../share-panel.ts';

test.use({ ...FIRST_VISIT, reducedMotion: 'reduce' });

const TOUR = {
  title: 'Quorums',
  moments: [momentLink(2_900), momentLink(3_600, ['A1'], { view: 'log' })]
    .concat('#q=practice-vdl&seed=7')
    .map((link) => ({ link, caption: '' })),
};

interface RedoScopeElement extends HTMLElement {
  pause(): Promise<string>;
  intervene(act: unknown): Promise<string>;
}

async function openHost(page: Page, html: string): Promise<void> {
  const body = `<!doctype html><title>Host</title><script src="/redo-scope.js"></script>${html}`;
  await page.route('**/host', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('/host');
}

const killB1 = (page: Page) =>
  page
    .locator('redo-scope')
    .evaluate((scope: RedoScopeElement) => scope.intervene({ op: 'crash', target: 'B1' }));

test('an embedded question plays without the app’s header, storage or history', async ({
  page,
}) => {
  await openHost(page, '<redo-scope src="#q=quorum" theme="dark"></redo-scope>');
  const frame = page.frameLocator('redo-scope iframe');
  const headline = frame.locator('#headline');
  const historyLength = await page.evaluate(() => history.length);
  const says = await page
    .locator('redo-scope')
    .evaluate((scope: RedoScopeElement) => scope.pause());
  await expect(headline).toHaveText(says);
  await expect(frame.locator('html')).toHaveAttribute('data-theme', 'dark');
  await expect(frame.getByRole('button', { name: /All tools|Share/ })).toHaveCount(0);

  expect(await killB1(page)).toMatch(/^B1 killed at/);
  await expect(headline).not.toHaveText(says);
  const link = frame.getByRole('link', { name: 'Open in Redoscope' });
  await link.focus();
  const traces = await headline.evaluate(async () => [
    localStorage.length + sessionStorage.length,
    (await navigator.serviceWorker.getRegistrations()).length,
    'redoscope' in window,
    history.length,
  ]);
  expect(traces).toEqual([0, 0, false, historyLength]);

  await page.goto((await link.getAttribute('href'))!);
  await expect(page.getByRole('button', { name: 'Restart B1' })).toBeVisible();
});

test('a host that controls a moment in a lesson gets the sandbox', async ({ page }) => {
  await openHost(
    page,
    `<redo-scope src="${momentLink(3_000, [], { q: 'own' })}" style="height:720px"></redo-scope>`,
  );
  const frame = page.frameLocator('redo-scope iframe');
  await expect(frame.getByRole('textbox', { name: 'SQL' })).toBeVisible();
  await killB1(page);
  await expect(frame.getByRole('heading')).toHaveAttribute('data-caption', 'cluster.nodes-down');
});

for (const width of [400, 700, 960])
  test(`“Try your own” runs and steps through SQL at ${width} × 720`, async ({ page }) => {
    await openHost(page, `<iframe src="/#q=own&embed=1" width="${width}" height="720"></iframe>`);
    const frame = page.frameLocator('iframe');
    for (const name of ['Run', 'Step through it', 'Back to the SQL'])
      await frame.getByRole('button', { name, exact: true }).click();
    await expect(frame.getByRole('row', { name: /^1010/ })).toBeInViewport();
    await expect(frame.getByText('Simulated cost')).toBeInViewport();
  });

/** Share gave this moment of a question a height of 480 px, before embeds played lessons. */
const PUBLISHED_MOMENT =
  '#v1.d.g6pBa2LC2pPgghmqHtoETAFWNVCPQtpPkDqSiHYVuMWE2q4yALaSoB41BbfOgCqQUwDUt8DmIMSLBaVVVWBPAyOsQBdSKYIa5NBiC2JlSQXQdktgcxTYjgC1g2FxALahthYA&t=50.000ms.4&embed=1';

for (const display of ['block', 'none'])
  test(`a moment that was published at 480 px keeps its player, from display: ${display}`, async ({
    page,
  }) => {
    await openHost(
      page,
      `<script>onmessage = ({ data }) => data.type === 'ready' && (frame.style.display = 'block')</script>
      <iframe id="frame" src="/${PUBLISHED_MOMENT}" width="700" height="480" style="display:${display}"></iframe>`,
    );
    const button = (name: RegExp) => page.frameLocator('iframe').getByRole('button', { name });
    await expect(button(/^Play$/)).toBeInViewport({ ratio: 1 });
    await expect(button(/^Step through a write/)).toBeInViewport({ ratio: 1 });
    await expect
      .poll(async () => (await button(/^(Kill|Restart) A1$/).boundingBox())?.height)
      .toBeGreaterThanOrEqual(14);
  });

/** The parts of a slide deck that the documented example uses. A hidden slide stays in place, as in a fade. */
const DECK = `
  const slides = [...document.querySelectorAll('section')];
  const listeners = {};
  let index = 0;
  const Reveal = { on: (type, listener) => (listeners[type] = listener), getCurrentSlide: () => slides[index] };
  function show(next) {
    index = next;
    slides.forEach((slide, i) => (slide.hidden = i !== index));
    document.title = 'Slide ' + (index + 1);
    listeners.slidechanged?.();
  }
  document.addEventListener('keydown', ({ key }) => show(index + (key === 'PageDown' ? 1 : -1)));
  show(0);`;

test('a tour on a slide takes the keys without a click, and gives them back', async ({ page }) => {
  const example = examplesIn('docs/embedding.md', 'js').find((code) => code.includes('Reveal'));
  await openHost(
    page,
    `<style>section { display: block; position: fixed; inset: 0 } [hidden] { opacity: 0; z-index: -1 }</style>
    <section></section><section><redo-scope src="${tourFragment(TOUR)}" style="height:680px"></redo-scope></section><section></section><section></section>
    <script>${DECK}${example}</script>`,
  );
  const frame = page.frameLocator('redo-scope iframe');
  const press = async (key: string, moment: number, slide: number): Promise<void> => {
    await page.keyboard.press(key);
    await expect(page).toHaveTitle(`Slide ${slide}`);
    await expect(frame.locator('#tour')).toContainText(`Moment ${moment} of 3`);
    await expect
      .poll(() => page.evaluate(() => document.activeElement?.localName))
      .toBe(slide === 2 ? 'redo-scope' : 'body');
  };
  await press('PageDown', 1, 2);
  await press('PageDown', 2, 2);
  await expect(frame.getByText('This moment needs the full app.')).toBeVisible();
  await press('PageDown', 3, 2);
  await frame.getByRole('button', { name: 'Show me' }).click();
  await expect(frame.getByText(/^Step 1 of/)).toBeVisible();
  await press('PageDown', 3, 2);
  const step = await frame.getByText(/^Step 2 of/).textContent();
  for (let left = Number(step!.split(' ').at(-1)) - 2; left > 0; left--)
    await press('PageDown', 3, 2);
  await press('PageDown', 3, 3);
  await press('PageDown', 3, 4);
  // The deck has left the tour's slide, so this key must move the deck and not the tour.
  await press('PageUp', 3, 3);
});

test('the Embed tab embeds the lesson on screen, and lists a tour’s other moments', async ({
  page,
}) => {
  await page.goto(`/${tourFragment(TOUR, 2)}`);
  await openShareTab(page, 'Embed');
  const list = page.getByRole('list', { name: /cannot show/ });
  await expect(list.getByRole('listitem')).toHaveText(['Moment 2: a view in All tools']);
  await page.getByRole('radio', { name: 'This moment' }).check();
  await expect(page.getByLabel('Embed code', { exact: true })).toHaveValue(
    /#q=practice-vdl&amp;seed=7" style="height:860px">/,
  );
  await expectAccessible(page);
});

test('the Embed tab does not call “Try your own” a lesson', async ({ page }) => {
  await page.goto('/#q=own');
  await openShareTab(page, 'Embed');
  await expect(page.getByLabel('Shows').getByRole('option')).toHaveText([
    'a new run with SQL',
    'this run with SQL',
    'only the run',
  ]);
});

test('a tour’s code fits a slide, and gives a phone more height', async ({ page }) => {
  const moments = [{ link: '#q=quorum', caption: 'Count the nodes that are left.' }];
  await page.goto(`/${tourFragment({ title: 'Zones', moments })}`);
  await openShareTab(page, 'Embed');
  await openHost(page, await page.getByLabel('Embed code', { exact: true }).inputValue());
  const frame = page.frameLocator('redo-scope iframe');
  for (const size of [
    { width: 960, height: 700 },
    { width: 416, height: 900 },
  ]) {
    await page.setViewportSize(size);
    await expect(page.locator('redo-scope')).toBeInViewport({ ratio: 1 });
    await expect
      .poll(() => frame.locator('html').evaluate((html) => html.scrollHeight - innerHeight))
      .toBe(0);
    await expect
      .poll(
        async () => (await frame.getByRole('button', { name: 'Kill A1' }).boundingBox())?.height,
      )
      .toBeGreaterThanOrEqual(24);
  }
});
