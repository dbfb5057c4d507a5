import type { Page } from '@playwright/test';
import { momentLink, SAMPLE_TOUR, tourFragment } from '../../src/app/tours/tour.testkit.ts';
import { expect, test } from '../fixtures.ts';
import { openPage } from '../page-api.ts';
import { openWarmedUpRun, selectBySearch } from '../workbench-page.ts';

const SCREENS = {
  'a tour': tourFragment(SAMPLE_TOUR),
  'a question': '#q=page',
  'a puzzle': '#ch=s15.two-slow-nodes',
  'a practice problem': '#q=practice-vdl&seed=7',
  'an edited log': '#q=log&example=two-groups&ask=vdl',
  'an incident': '#q=read-only',
  'the workbench': momentLink(3_600, ['A1'], { view: 'log' }),
};

/** Prints the page. Returns the number of sheets, and the page's state while it was laid out for them. */
async function print(page: Page) {
  const reading = await page.evaluateHandle(() => {
    const read = () => {
      const canvas = document.querySelector<HTMLCanvasElement>('main canvas')!;
      const { width, height, right, bottom } = canvas.getBoundingClientRect();
      const sheet = document.body.getBoundingClientRect();
      return {
        // biome-ignore lint/performance/useDomNodeTextContent: hidden text is not printed
        text: document.body.innerText,
        scheme: getComputedStyle(document.body).colorScheme,
        distortion: canvas.width / canvas.height / (width / height),
        pixelRatio: canvas.width / width,
        fits: right <= sheet.right + 1 && bottom <= sheet.bottom + 1,
      };
    };
    const query = matchMedia('print');
    const state = new Promise<ReturnType<typeof read>>((resolve) => {
      query.addEventListener('change', () => resolve(read()), { once: true });
    });
    return { query, state };
  });
  const pdf = (await page.pdf({ format: 'Letter' })).toString('latin1');
  const sheets = pdf.match(/\/Type\s*\/Page\b(?!s)/g)?.length;
  return {
    sheets,
    hasText: pdf.includes('/Font'),
    ...(await reading.evaluate(({ state }) => state)),
  };
}

for (const [name, fragment] of Object.entries(SCREENS))
  test(`${name} prints on one light sheet, with a sharp picture`, async ({ page }) => {
    await page.emulateMedia({ colorScheme: 'dark', reducedMotion: 'reduce' });
    await openPage(page, fragment);
    await expect(page.locator('[aria-busy=true]')).toHaveCount(0);
    const canvas = page.locator('main canvas').first();
    const { width } = (await canvas.boundingBox())!;
    const headlines = await page.locator('#headline:visible').allInnerTexts();
    const printed = await print(page);
    expect(printed).toMatchObject({ sheets: 1, hasText: true, scheme: 'light only', fits: true });
    for (const headline of headlines) expect(printed.text).toContain(headline);
    if (name === 'a tour') expect(printed.text).toContain(SAMPLE_TOUR.moments[0]!.caption);
    // An open problem must not print its answer.
    if (/problem|log/.test(name)) expect(printed.text).not.toMatch(/(SCL|PGCL|VDL) \d/);
    expect(printed.distortion).toBeCloseTo(1, 1);
    expect(printed.pixelRatio).toBeGreaterThan(2.9);
    await expect(canvas).toHaveJSProperty('width', Math.round(width));
  });

test('the print command pauses playback', async ({ page }) => {
  await page.addInitScript(() => {
    window.print = () => {
      for (const type of ['beforeprint', 'afterprint']) dispatchEvent(new Event(type));
    };
  });
  await openWarmedUpRun(page);
  await page.evaluate(() => window.redoscope!.play(1_000));
  await selectBySearch(page, 'Print this moment');
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
});
