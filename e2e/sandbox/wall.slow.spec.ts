import type { Locator, Page } from '@playwright/test';
import { SAMPLE_TOUR, tourFragment } from '../../src/app/tours/tour.testkit.ts';
import { DEFAULT_LINK, encodeLink } from '../../src/scenario/links/link.ts';
import { expect, expectAccessible, FIRST_VISIT, REDUCED_MOTION, test } from '../fixtures.ts';
import { openPage, readFingerprint, readStateWhilePlaying, waitUntilSettled } from '../page-api.ts';
import { LAPTOP, PHONE } from '../viewport-sizes.ts';

test.use({ ...FIRST_VISIT, ...REDUCED_MOTION });

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const pictureBox = (page: Page) => page.locator('[data-frame="picture"]').boundingBox();
const isFullScreen = (page: Page) => page.evaluate(() => document.fullscreenElement !== null);
const blankScreen = (page: Page) => page.getByRole('dialog', { name: /blank/ });

const isOpaque = (page: Page, name: string) =>
  button(page, name).evaluate((each) => each.checkVisibility({ opacityProperty: true }));

async function expectControls(page: Page, areShown: boolean): Promise<void> {
  for (const name of ['Next moment', 'Exit presentation', 'Share'])
    await expect.poll(() => isOpaque(page, name), name).toBe(areShown);
}

const hasHint = (page: Page) =>
  page.evaluate(() => JSON.stringify(window.redoscope!.displayList()).includes('to drop'));

test('the talk has one caption, and its picture keeps its size and place', async ({ page }) => {
  await openPage(page, '#q=talk&present');
  await expect(page.locator('[data-wall]')).toBeVisible();
  const first = (await pictureBox(page))!;
  expect(first.height / LAPTOP.height).toBeGreaterThan(0.79);
  for (let moment = 2; moment <= 18; moment++) {
    await page.keyboard.press('PageDown');
    await expect(page.getByText(`Moment ${moment} of 18`, { exact: true })).toBeInViewport();
    await waitUntilSettled(page);
    await expect.poll(() => pictureBox(page), `moment ${moment}`).toEqual(first);
    await expect(page.locator('#tour blockquote')).toBeInViewport({ ratio: 1 });
    await expect(page.locator('#headline')).toBeHidden();
  }
});

test('another tour keeps the simulation’s line, and names its author', async ({ page }) => {
  await openPage(page, `${tourFragment(SAMPLE_TOUR)}&present`);
  await expect(page.locator('[data-wall] #headline')).toBeInViewport({ ratio: 1 });
  await expect(page.getByText('The tour’s author writes:')).toBeInViewport({ ratio: 1 });
});

test('an author’s caption gives way to a lesson’s question and to its steps', async ({ page }) => {
  const links = [SAMPLE_TOUR.moments[0]!.link, '#q=row', '#q=quorum', '#q=vdl'];
  const moments = links.map((link) => ({ link, caption: 'Watch this.' }));
  await openPage(page, `${tourFragment({ title: 'Lessons', moments })}&present`);
  await expect(page.locator('[data-wall]')).toBeVisible();
  const first = (await pictureBox(page))!;
  const [quote, headline] = [page.locator('#tour blockquote'), page.locator('#headline')];
  const fontPx = (text: Locator) =>
    text.evaluate((each) => Number.parseFloat(getComputedStyle(each).fontSize));
  const expectCaption = async (large: Locator, small: Locator) => {
    await expect
      .poll(async () => (await fontPx(large)) / (await fontPx(small)))
      .toBeGreaterThan(1.5);
    for (const each of [large, small]) await expect(each).toBeInViewport({ ratio: 1 });
  };
  const press = async (key: string, id: string) => {
    await page.keyboard.press(key);
    await expect(headline).toHaveAttribute('data-caption', id);
    await expect.poll(async () => (await pictureBox(page))?.height).toBeCloseTo(first.height, -0.5);
  };
  await press('PageDown', 'row.groups');
  await expectCaption(quote, headline);
  await press('PageDown', 'row.prompt');
  await expect(quote).toBeHidden();
  await press('PageUp', 'row.groups');
  await expectCaption(quote, headline);
  await press('PageDown', 'row.prompt');

  await press('PageDown', 'quorum.prompt');
  await expectCaption(headline, quote);
  await expect(page.getByRole('group', { name: 'Your prediction' })).toBeInViewport({ ratio: 1 });
  await press('2', 'quorum.committed');
  await expect(quote).toBeHidden();

  await button(page, 'Moment 4').click();
  await expectCaption(headline, quote);
  await page.keyboard.press('PageDown');
  await expect(quote).toBeHidden();
});

for (const suffix of ['m=13&present', 'm=17'])
  test(`the talk’s caption waits for its picture at ${suffix}`, async ({ page }) => {
    await page.addInitScript(() => {
      const check = (): void => {
        const isUnready = document.querySelector('progress, [data-caption="faster.pending"]');
        const quote = document.querySelector('#tour blockquote');
        if (isUnready && quote?.checkVisibility({ visibilityProperty: true }))
          sessionStorage.setItem('wasEarly', 'true');
        requestAnimationFrame(check);
      };
      check();
    });
    await openPage(page, `#q=talk&${suffix}`);
    await expect(page.locator('#tour blockquote')).toBeVisible();
    await expect(page.locator('#headline')).not.toHaveAttribute('data-caption', 'faster.pending');
    expect(await page.evaluate(() => sessionStorage.getItem('wasEarly'))).toBeNull();
  });

for (const [link, opener, role] of [
  ['#q=talk&m=3', 'Questions', 'dialog'],
  ['#q=talk&m=3', 'Share', 'dialog'],
  ['#q=home', 'Other things to try', 'menu'],
] as const)
  test(`a remote closes “${opener}”, and then moves on`, async ({ page }) => {
    await openPage(page, `${link}&present`);
    const before = await readFingerprint(page);
    for (const key of ['PageDown', 'PageUp']) {
      await button(page, opener).click();
      await expect(page.getByRole(role).and(page.locator(':focus-within'))).toBeVisible();
      await page.keyboard.press(key);
      await expect(page.getByRole(role)).toBeHidden();
      expect(await readFingerprint(page)).toEqual(before);
    }
    await expect(page.locator('[data-wall]')).toBeVisible();
    await page.keyboard.press('PageDown');
    await expect.poll(() => readFingerprint(page)).not.toEqual(before);
  });

for (const viewport of [LAPTOP, PHONE])
  test(`the header and a misconception stay below the picture at ${viewport.width}`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await openPage(page, '#q=talk&m=3&present');
    const expectBelowPicture = async (part: Locator) => {
      await expect(part).toBeInViewport({ ratio: 1 });
      const picture = (await pictureBox(page))!;
      expect((await part.boundingBox())!.y).toBeGreaterThanOrEqual(picture.y + picture.height);
    };
    await expectBelowPicture(page.locator('#header'));
    await button(page, 'Questions').click();
    await page.getByRole('option', { name: /three acknowledgments/ }).click();
    await expect(page.locator('#headline')).toHaveAttribute('data-caption', /^s05/);
    const claim = page.getByText(/^False: “A commit needs three/);
    await expectBelowPicture(claim);
    await page.keyboard.press('PageUp');
    await expect(claim).toBeHidden();
  });

test('controls and hints appear for the pointer and for Tab, but not for a remote', async ({
  page,
}) => {
  await openPage(page, '#q=talk&present');
  await expectControls(page, false);
  await button(page, 'Next moment').click();
  await expect
    .poll(async () => {
      await page.mouse.move(2, 300);
      await page.mouse.move(2, 310);
      return (await hasHint(page)) && (await isOpaque(page, 'Share'));
    })
    .toBe(true);
  // The clicked button keeps the focus.
  await page.keyboard.press('PageDown');
  await page.keyboard.press('PageUp');
  await expectControls(page, false);
  await waitUntilSettled(page);
  expect(await hasHint(page)).toBe(false);
  await page.keyboard.press('Tab');
  await expectControls(page, true);
  await expectAccessible(page);
});

test.describe('on a touch screen', () => {
  test.use({ hasTouch: true, isMobile: true, viewport: PHONE });

  test('a tap shows the hidden controls, which do not take it', async ({ page }) => {
    await openPage(page, '#q=talk&present');
    await expectControls(page, false);
    const exit = button(page, 'Exit presentation');
    await expect(exit).toHaveCSS('pointer-events', 'none');
    await expect(async () => {
      await page.locator('#tour blockquote').tap();
      await exit.tap({ timeout: 2_000 });
    }).toPass();
    await expect(page).not.toHaveURL(/present/);
  });
});

test('B and the period blank the screen, and no stray key changes the run', async ({ page }) => {
  await openPage(page, '#q=talk&m=3&present');
  await expect(page.locator('[data-wall]')).toBeVisible();
  const before = await readFingerprint(page);
  for (const [blank, back] of [
    ['b', 'b'],
    ['.', '.'],
    ['Shift+B', 'PageDown'],
    ['b', 'Escape'],
  ] as const) {
    await page.keyboard.press(blank);
    expect(await blankScreen(page).boundingBox()).toEqual({ x: 0, y: 0, ...LAPTOP });
    await page.keyboard.press(back);
    await expect(blankScreen(page)).toBeHidden();
  }
  for (const key of [...'uxwrzkjl,[]{}<>2', 'Control+z']) await page.keyboard.press(key);
  expect(await readFingerprint(page)).toEqual(before);
  await expect(page).toHaveURL(/#q=talk&m=3&present$/);
  await page.keyboard.press('g');
  await page.getByRole('combobox').pressSequentially('b.');
  await expect(page.getByRole('combobox')).toHaveValue('b.');
});

test('a blank screen stops time, until a click', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await openPage(page, '#q=home&present');
  await expect(page.locator('[data-wall]')).toBeVisible();
  const timeUs = async () => (await readStateWhilePlaying(page)).position.timeUs;
  await page.keyboard.press('b');
  await expect(blankScreen(page)).toBeVisible();
  const stoppedUs = await timeUs();
  for (let frame = 0; frame < 20; frame++)
    await page.evaluate(() => new Promise(requestAnimationFrame));
  expect(await timeUs()).toBe(stoppedUs);
  await blankScreen(page).click();
  await expect.poll(timeUs).toBeGreaterThan(stoppedUs);
});

test('a press starts Present in full screen, and each ends the other', async ({ page }) => {
  await openPage(page, '#q=talk');
  for (const end of [
    () => page.keyboard.press('Escape'),
    () => page.evaluate(() => document.exitFullscreen()),
  ]) {
    await button(page, 'Present').click();
    await expect.poll(() => isFullScreen(page)).toBe(true);
    await end();
    await expect(page).not.toHaveURL(/present/);
    await expect.poll(() => isFullScreen(page)).toBe(false);
  }
});

test('`&present` presents a link to Compare', async ({ page }) => {
  await openPage(page, `${encodeLink({ ...DEFAULT_LINK, ui: { view: 'compare' } })}&present`);
  await expect(page.getByRole('group', { name: /^Compare: Aurora/ })).toBeVisible();
  await expect(button(page, 'Exit presentation')).toBeVisible();
  await expect(page.getByRole('tab')).toHaveCount(0);
});

test('a clicked node loses its ring and its label at the remote’s next press', async ({ page }) => {
  await openPage(page, '#q=talk&m=12&present');
  await button(page, 'Kill A1').click();
  await expect(page.locator('[data-frame="picture"] :focus')).toHaveCount(1);
  await page.keyboard.press('PageUp');
  await expect(button(page, 'Kill A1')).toBeAttached();
  await expect(page.locator('[data-frame="picture"] :focus')).toHaveCount(0);
});
