import type { Page } from '@playwright/test';
import {
  expect,
  expectAccessibleInBothThemes,
  FAST_PLAYBACK,
  FIRST_VISIT,
  test,
} from '../fixtures.ts';
import { openPage, waitUntilSettled } from '../page-api.ts';
import {
  actionButton,
  countControls,
  countWords,
  nextButton,
  QUESTION_BUDGET,
  questionCaption,
} from './question-page.ts';

test.use({ ...FIRST_VISIT, ...FAST_PLAYBACK });

/** Question titles, keyed by their ID in the URL. */
const QUESTIONS = {
  write: 'What does a write send?',
  page: 'Where do pages come from?',
  reader: 'How far behind are read replicas?',
  writer: 'What if the writer crashes?',
  zone: 'What if an Availability Zone fails?',
  repair: 'How is a lost segment repaired?',
  growth: 'How does the volume grow?',
  row: 'Where is my row?',
  mysql: 'Why is Aurora faster than mirrored MySQL?',
  odds: 'How likely is data loss?',
  three: 'Why not a write quorum of three?',
} as const;
const QUESTION_ENTRIES = Object.entries(QUESTIONS);
/** The maximum number of actions needed to answer a question. */
const MAX_ACTIONS = 8;

const questionTitle = (page: Page) => page.locator('#stage button[aria-haspopup=dialog]');

/**
 * Calls `press` to perform each suggested action until the question is answered. Returns the
 * captions shown.
 */
async function completeQuestion(
  page: Page,
  press: () => Promise<void>,
): Promise<readonly string[]> {
  const captions: string[] = [];
  for (let i = 0; i < MAX_ACTIONS; i++) {
    await waitUntilSettled(page);
    captions.push((await questionCaption(page).textContent()) ?? '');
    if ((await nextButton(page).getAttribute('data-answered')) === 'true') return captions;
    await press();
  }
  throw new Error(`not answered after ${MAX_ACTIONS} actions: ${captions.join(' ')}`);
}

for (const [name, title] of QUESTION_ENTRIES) {
  test(`“${title}” is accessible and stays within its budget of controls and words`, async ({
    page,
  }) => {
    await openPage(page, `#q=${name}`);
    await expect(questionTitle(page)).toContainText(title);
    await waitUntilSettled(page);
    expect(await countControls(page)).toBeLessThanOrEqual(QUESTION_BUDGET.controls);
    expect(await countWords(page)).toBeLessThanOrEqual(QUESTION_BUDGET.words);
    await expect(page.getByRole('img')).not.toHaveAccessibleName('');
    await expectAccessibleInBothThemes(page);
  });
}

test('the “Try your own” screen has at most 21 controls, even while writes are blocked', async ({
  page,
}) => {
  await openPage(page, '#q=own');
  await waitUntilSettled(page);
  const controls = page.locator('button:visible, input:visible, select:visible, a:visible');
  expect(await controls.count()).toBeLessThanOrEqual(21);
  for (const name of ['Availability Zone C', 'B1']) {
    await page.getByRole('button', { name: `Kill ${name}` }).click();
    await waitUntilSettled(page);
  }
  await expect(questionCaption(page)).toHaveText(
    'Writes are blocked: the write quorum needs one more segment.',
  );
  expect(await controls.count()).toBeLessThanOrEqual(21);
});

test('in presentation mode, Page Down advances from the first question to the second, and Escape exits', async ({
  page,
}) => {
  await page.goto('/');
  await page.evaluate(() => window.redoscope!.ready);
  await page.keyboard.press('p');
  await expect(page.locator('[data-presenting]')).toBeVisible();
  for (let i = 0; i < 3; i++) await page.keyboard.press('PageDown');
  await expect(questionCaption(page)).toContainText('Three nodes left');
  await page.keyboard.press('PageDown');
  await expect(page.locator('[data-projector]')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(questionTitle(page)).toContainText(QUESTIONS.write);
});

test('all twelve questions can be completed with the mouse and revisited in reverse', async ({
  page,
}) => {
  test.slow();
  await page.goto('/');
  for (const name of ['A1', 'B1', 'C1']) {
    await page.getByRole('button', { name: `Kill ${name}` }).click();
  }
  await page.getByRole('button', { name: '12 questions' }).click();
  for (const [name, title] of QUESTION_ENTRIES) {
    const next = name === 'write' ? page.getByRole('link', { name: title }) : nextButton(page);
    await expect(next).toHaveText(title);
    await next.click();
    await expect(questionTitle(page)).toContainText(title);
    await completeQuestion(page, () => actionButton(page).click());
  }
  await expect(nextButton(page)).toHaveText('All 12 answers');
  for (const [, title] of QUESTION_ENTRIES.toReversed()) {
    await expect(questionTitle(page)).toContainText(title);
    // The question is still marked as answered.
    await expect(nextButton(page)).toHaveAttribute('data-answered', 'true');
    await page.getByRole('button', { name: /^Back: / }).click();
  }
  await expect(page.getByRole('button', { name: 'Restart A1' })).toBeVisible();
});

test('all twelve questions can be completed by keyboard with reduced motion', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openPage(page, '#q=write');
  for (const [, title] of QUESTION_ENTRIES) {
    await expect(questionTitle(page)).toContainText(title);
    await completeQuestion(page, async () => {
      await actionButton(page).focus();
      await page.keyboard.press('Enter');
    });
    await nextButton(page).focus();
    await page.keyboard.press('Enter');
  }
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });
  test('all twelve questions can be completed by touch with reduced motion', async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await openPage(page, '#q=write');
    for (const [, title] of QUESTION_ENTRIES) {
      await expect(questionTitle(page)).toContainText(title);
      await completeQuestion(page, () => actionButton(page).tap());
      await nextButton(page).tap();
    }
  });
});
