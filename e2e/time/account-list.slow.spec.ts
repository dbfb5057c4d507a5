import { createHomeRun, HOME_START_POSITION } from '../../src/scenario/home-run.ts';
import { encodeLink } from '../../src/scenario/links/link.ts';
import {
  expect,
  expectAccessibleInBothThemes,
  FIRST_VISIT,
  REDUCED_MOTION,
  test,
} from '../fixtures.ts';
import { cell } from '../frame-layout.ts';
import { advanceUs, openPage } from '../page-api.ts';
import { LAPTOP, PHONE } from '../viewport-sizes.ts';
import { waitForViewReady } from '../workbench-page.ts';

test.use({ ...FIRST_VISIT, ...REDUCED_MOTION });

for (const viewport of [LAPTOP, PHONE])
  test(`at ${viewport.width} px, a link shows its six actions and moves no picture`, async ({
    openInNewContext,
  }) => {
    const page = await openInNewContext('/', { viewport, hasTouch: viewport === PHONE });
    const picture = await cell(page, 'picture').boundingBox();
    for (const op of ['crash', 'restore'])
      for (const target of ['A1', 'B1', 'C1']) {
        await page.evaluate((act) => window.redoscope!.intervene(act), { op, target });
        await advanceUs(page, 200_000);
      }
    expect(await cell(page, 'picture').boundingBox()).toEqual(picture);

    await page.reload();
    await expect(page.locator('#headline')).toHaveText(/stopped.*No commit was lost/);
    for (const text of ['A simulated Amazon Aurora cluster', 'Killed A1', 'Restarted C1'])
      await expect(page.getByText(text).filter({ visible: true })).toBeInViewport({ ratio: 0.95 });
    expect(await cell(page, 'picture').boundingBox()).toEqual(picture);
    if (viewport === PHONE) await page.getByRole('button', { name: /Details$/ }).tap();
    await expect(page.getByRole('button', { name: /^Without it/ })).toHaveCount(6);
    await expectAccessibleInBothThemes(page);

    const entry = page.getByRole('listitem').filter({ hasText: 'Restarted B1' });
    const without = entry.getByRole('button', { name: /^Without it/ });
    await expect(without).toHaveCSS('opacity', viewport === PHONE ? '1' : '0');
    await without.focus();
    await expect(without).toHaveCSS('opacity', '1');
    if (viewport === PHONE) return;
    // These clicks change the caption, the bar and the entries above.
    const { y } = (await entry.boundingBox())!;
    for (const [button, id] of [
      [entry.getByRole('button').first(), /^cluster/],
      [without, /^without/],
    ] as const) {
      await button.click();
      await expect(page.locator('#headline')).toHaveAttribute('data-caption', id);
      expect(Math.abs((await entry.boundingBox())!.y - y)).toBeLessThan(1);
    }
  });

test('the wheel reaches an entry that made way for the one under the mouse', async ({ page }) => {
  await page.setViewportSize({ width: 1536, height: 695 });
  await openPage(page);
  for (const [target, waitUs] of [
    ['B2', 5e6],
    ['W', 115e6],
  ] as const) {
    await page.evaluate((id) => window.redoscope!.intervene({ op: 'crash', target: id }), target);
    await advanceUs(page, waitUs);
  }
  const headline = page.locator('#headline');
  await page.getByRole('button', { name: 'Without it: Killed the writer' }).click();
  await expect(headline).toHaveAttribute('data-caption', /^without/);
  await page.getByRole('button', { name: /^Include it/ }).click();
  await expect(headline).toHaveAttribute('data-caption', /^summary/);
  const first = page.getByRole('listitem').filter({ hasText: 'Killed B2' });
  await expect(first).not.toBeInViewport({ ratio: 0.95 });
  await page.mouse.wheel(0, -300);
  await expect(first).toBeInViewport({ ratio: 0.95 });
});

test('a failover’s caveat stands once in every view, and never in an entry', async ({ page }) => {
  const interventions = [{ at: HOME_START_POSITION, act: { op: 'crash', target: 'W' } } as const];
  const run = { ...createHomeRun(), interventions };
  const link = { run, at: { timeUs: 19e6, n: 0 }, play: false, title: '', ui: { view: 'cluster' } };
  await page.goto(`./${encodeLink(link)}`);
  const list = page.getByRole('region', { name: 'What happened' });
  await expect(list).toContainText(/writes stopped for [\d.]+\ss\. Reads stopped for 11\ss\./);
  const countCaveats = async (): Promise<number> => {
    const drawn = await page.evaluate(() =>
      (window.redoscope!.displayList() as readonly { text?: string }[]).map((item) => item.text),
    );
    // A picture's description for screen readers stands in for the picture.
    const shown = page.locator(':not(.visually-hidden)').filter({ visible: true });
    const count = async (words: RegExp): Promise<number> =>
      (await page.getByText(words).and(shown).count()) +
      drawn.filter((text) => text && words.test(text)).length;
    return count(/DNS/);
  };
  const visitViews = async (): Promise<void> => {
    for (const key of ['2', '3', '4', '5', '1']) {
      await page.keyboard.press(key);
      await waitForViewReady(page);
      // Log and Space-time draw the caveat themselves, and publish no display list.
      const expected = key === '2' || key === '3' ? 0 : 1;
      await expect.poll(countCaveats, { message: `view ${key}` }).toEqual(expected);
      await expect(list.getByRole('list').first()).not.toContainText(/DNS/);
    }
  };
  await visitViews();

  // The answer to a later action takes the summary's place in the caption.
  await page.evaluate(() => window.redoscope!.intervene({ op: 'crash', target: 'A1' }));
  await expect(list).toContainText('Killed A1');
  await visitViews();
  await page.getByRole('tab', { name: 'Events' }).click();
  await expect(page.getByText('not counting DNS (about 10 s)')).toBeVisible();
});

test('a failover’s entry leads to the story by keyboard, and Back returns to its phases', async ({
  page,
}) => {
  await openPage(page, '');
  await page.evaluate(() => window.redoscope!.intervene({ op: 'crash', target: 'W' }));
  await advanceUs(page, 19e6);
  const strip = page.getByRole('region', { name: 'Live run' });
  const phases = [/^noticing [\d.]+\ss$/, /^restarting 11\ss$/, /recovery [\d.]+\sms/, /^no reads/];
  for (const text of phases) await expect(strip.getByText(text)).toBeVisible();
  await expectAccessibleInBothThemes(page);

  const entry = page.getByRole('listitem').filter({ hasText: 'Aurora failed over to R1' });
  await entry.getByRole('button').first().focus();
  await page.keyboard.press('Tab');
  await expect(entry.getByRole('button', { name: 'Why is failover faster?' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByText(/^Part .* · Why is failover faster/)).toBeAttached();
  await expect(entry).toBeHidden();
  await page.goBack();
  await expect(entry).toContainText(/restarting 11\ss/);
});
