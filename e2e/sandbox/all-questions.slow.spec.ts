import { QUESTIONS } from '../../src/lessons/course/order.ts';
import { questionScreenTitle } from '../../src/lessons/course/question-text.ts';
import { STORY } from '../../src/lessons/story/order.ts';
import {
  expect,
  expectAccessibleInBothThemes,
  FAST_PLAYBACK,
  FIRST_VISIT,
  test,
} from '../fixtures.ts';
import { openPage } from '../page-api.ts';
import { namePublicSite, PUBLIC_SITE } from '../share-panel.ts';
import { actionButton, headerPlace, waitForStep } from './question-page.ts';

test.use({ ...FIRST_VISIT, ...FAST_PLAYBACK });

test('the answer sheet has a Print button and prints on one page', async ({ page }) => {
  await page.addInitScript(() => {
    window.print = () => Object.assign(window, { printed: true });
  });
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.goto('/#q=1');
  await page.evaluate(namePublicSite, PUBLIC_SITE);
  await page.goto('/#q=answers');
  const print = page.getByRole('button', { name: 'Print' });
  await expect(page.getByRole('listitem')).toHaveCount(STORY.length);
  await expectAccessibleInBothThemes(page);
  await print.click();
  await expect.poll(() => page.evaluate(() => 'printed' in window)).toBe(true);
  for (const options of [{ format: 'A4' }, { format: 'Letter' }, { preferCSSPageSize: true }]) {
    const pdf = (await page.pdf(options)).toString('latin1');
    expect(pdf.match(/\/Type\s*\/Page\b(?!s)/g)).toHaveLength(1);
  }
  await page.emulateMedia({ media: 'print' });
  await expect(page.getByText('Fold here to quiz yourself.')).toBeVisible();
  await expect(page.getByText('redoscope.example/path/#q=1')).toBeVisible();
  await expect(print).toBeHidden();
  await expect(page.getByRole('listitem').getByRole('heading')).toHaveCount(QUESTIONS.length);
});

test('the sliders work by keyboard, and the assumptions open with one click', async ({ page }) => {
  await page.goto('/#q=odds');
  await page.getByRole('button', { name: 'Just show me' }).click();
  const caption = page.locator('#headline');
  await expect(caption).toContainText('once in 81 years');
  const failureRateSlider = page.getByRole('slider', { name: 'Each node fails' });
  await failureRateSlider.press('ArrowLeft');
  await failureRateSlider.press('ArrowLeft');
  await expect(failureRateSlider).toBeFocused();
  await expect(failureRateSlider).toHaveAttribute('aria-valuetext', 'once in 90 days');
  await expect(caption).toContainText('once in 4.9 years');
  await page.getByText('Assumptions').click();
  await expect(page.getByText('computed, not measured')).toBeVisible();
  await expectAccessibleInBothThemes(page);
  await page.getByRole('button', { name: 'Add three copies' }).click();
  await expect(caption).toContainText('2 billion');
  await page.getByRole('button', { name: 'Previous step' }).click();
  await expect(caption).toContainText('once in 4.9 years');
  await expect
    .poll(() => page.evaluate(() => location.href === window.redoscope!.url()))
    .toBe(true);
  await page.reload();
  await expect(caption).toContainText('once in 4.9 years');
});

test('on a phone in landscape, the caption is beside the picture', async ({ page }) => {
  await page.setViewportSize({ width: 844, height: 390 });
  for (const name of ['page', 'odds', 'three'] as const) {
    await openPage(page, `#q=${name}`);
    await expect(headerPlace(page)).toContainText(questionScreenTitle(name));
    await waitForStep(page);
    const picture = await page.locator('#stage').getByRole('img').first().boundingBox();
    const caption = await page.locator('#headline').boundingBox();
    const action = await actionButton(page).boundingBox();
    if (!picture || !caption || !action)
      throw new Error('the picture, caption or button is not visible');
    expect(picture.height).toBeGreaterThan(300);
    expect(picture.x).toBeGreaterThanOrEqual(caption.x + caption.width);
    expect(action.y + action.height).toBeLessThan(390);
  }
});
