import type { Page } from '@playwright/test';
import {
  expect,
  expectAccessibleInBothThemes,
  FAST_PLAYBACK,
  FIRST_VISIT,
  test,
} from '../fixtures.ts';

test.use({ ...FIRST_VISIT, ...FAST_PLAYBACK });

const questionButton = (page: Page, title: string) => page.getByRole('button', { name: title });
const questionList = (page: Page) => page.getByRole('dialog', { name: 'Questions' });

test('the question list opens from the title, remembers answered questions, and restores focus', async ({
  page,
}) => {
  await page.goto('/#q=writer');
  await page.getByRole('button', { name: 'Kill the writer' }).click();
  await page.getByRole('button', { name: 'Finish recovery' }).click();
  await expect(page.locator('#headline')).toHaveText(
    'Failover: R1 is promoted, and no commit is lost.',
  );
  const question = questionButton(page, 'What if the writer crashes?');
  await question.press('Enter');
  const currentItem = questionList(page).getByRole('button', {
    name: 'What if the writer crashes?',
  });
  await expect(currentItem).toBeFocused();
  await expect(currentItem).toHaveAttribute('aria-current', 'step');
  await expectAccessibleInBothThemes(page);
  await page.keyboard.press('ArrowUp');
  await expect(currentItem).not.toBeFocused();
  await page.keyboard.press('Escape');
  await expect(questionList(page)).toBeHidden();
  await expect(question).toBeFocused();

  await page.goto('/#q=odds');
  await page.reload();
  await questionButton(page, 'How likely is data loss?').click();
  const seen = questionList(page).getByRole('button', { name: 'What if the writer crashes?' });
  await expect(seen.getByRole('img', { name: 'answered' })).toBeVisible();
  await seen.click();
  await expect(questionButton(page, 'What if the writer crashes?')).toBeVisible();
  await questionButton(page, 'What if the writer crashes?').click();
  await questionList(page).getByRole('button', { name: 'Puzzles' }).click();
  await expect(page.getByRole('heading', { name: 'Puzzles' })).toBeVisible();
});

test('the answer sheet has a Print button and prints on one page', async ({ page }) => {
  await page.addInitScript(() => {
    window.print = () => Object.assign(window, { printed: true });
  });
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.goto('/#q=answers');
  const print = page.getByRole('button', { name: 'Print' });
  await expect(page.getByRole('listitem')).toHaveCount(12);
  await expectAccessibleInBothThemes(page);
  await print.click();
  await expect.poll(() => page.evaluate(() => 'printed' in window)).toBe(true);
  for (const options of [{ format: 'A4' }, { format: 'Letter' }, { preferCSSPageSize: true }]) {
    const pdf = (await page.pdf(options)).toString('latin1');
    expect(pdf.match(/\/Type\s*\/Page\b(?!s)/g)).toHaveLength(1);
  }
  await page.emulateMedia({ media: 'print' });
  await expect(page.getByText('Fold here to quiz yourself.')).toBeVisible();
  await expect(
    page.getByText(new URL('/#q=1', page.url()).href.slice('http://'.length)),
  ).toBeVisible();
  await expect(print).toBeHidden();
});

test('the answer sheet links to the questions, and both the sheet and the question list link to the reference pages', async ({
  page,
}) => {
  const expectReferenceLinks = async (): Promise<void> => {
    await expect(page.getByRole('link', { name: 'Glossary' })).toHaveAttribute(
      'href',
      'glossary.html',
    );
    await expect(page.getByRole('link', { name: 'Guide to the papers' })).toHaveAttribute(
      'href',
      'papers.html',
    );
  };
  await page.goto('/#q=answers');
  await expectReferenceLinks();
  const row = page.getByRole('listitem').filter({ hasText: 'Where is my row?' });
  await expect(row.getByRole('link')).toHaveAttribute('href', '#q=row');
  await row.click({ position: { x: 150, y: 20 } });
  await questionButton(page, 'Where is my row?').click();
  await expectReferenceLinks();
});

test('the “Try your own” screen does not show the result of a statement from another question', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/#q=write');
  await page.getByRole('button', { name: 'Update a row' }).click();
  await questionButton(page, 'What does a write send?').click();
  await questionList(page).getByRole('button', { name: 'Try your own' }).click();
  const reply = page.locator('#stage form output');
  await expect(page.getByRole('textbox', { name: 'SQL' })).toBeVisible();
  await expect(reply).toBeEmpty();
  await page.getByRole('textbox', { name: 'SQL' }).press('Enter');
  await expect(reply).toHaveAttribute('data-is', 'result');
});

test('the sliders work by keyboard, and the assumptions open with one click', async ({ page }) => {
  await page.goto('/#q=odds');
  const caption = page.locator('#headline');
  await expect(caption).toHaveText('With three copies, data is lost once in 81 years.');
  const failureRateSlider = page.getByRole('slider', { name: 'Each node fails' });
  await failureRateSlider.press('ArrowLeft');
  await failureRateSlider.press('ArrowLeft');
  await expect(failureRateSlider).toBeFocused();
  await expect(failureRateSlider).toHaveAttribute('aria-valuetext', 'once in 90 days');
  await expect(caption).toHaveText('With three copies, data is lost once in 4.9 years.');
  await page.getByText('Assumptions').click();
  await expect(page.getByText('computed, not measured')).toBeVisible();
  await expectAccessibleInBothThemes(page);
  await page.getByRole('button', { name: 'Add three copies' }).click();
  await expect(caption).toHaveText('Six copies are over 2 billion times safer than three.');
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect(caption).toHaveText('With three copies, data is lost once in 4.9 years.');
  await expect
    .poll(() => page.evaluate(() => location.href === window.redoscope!.url()))
    .toBe(true);
  await page.reload();
  await expect(caption).toHaveText('With three copies, data is lost once in 4.9 years.');
});

test('on a phone in landscape, the caption is beside the picture', async ({ page }) => {
  await page.setViewportSize({ width: 844, height: 390 });
  for (const name of ['write', 'odds', 'three']) {
    await page.goto(`/#q=${name}`);
    const picture = await page.locator('#stage').getByRole('img').first().boundingBox();
    const caption = await page.locator('#headline').boundingBox();
    const action = await page.locator('#stage').getByRole('button').last().boundingBox();
    if (!picture || !caption || !action)
      throw new Error('the picture, caption or button is not visible');
    expect(picture.height).toBeGreaterThan(300);
    expect(caption.x).toBeGreaterThanOrEqual(picture.x + picture.width);
    expect(action.y + action.height).toBeLessThan(390);
  }
});
