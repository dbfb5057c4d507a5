/** Each way into Compare's two replicas, and the way back. */
import type { Page } from '@playwright/test';
import { ADD_PAIRED_REPLICA } from '../../src/scenario/acts/click-action.ts';
import { createHomeRun } from '../../src/scenario/home-run.ts';
import { encodeLink } from '../../src/scenario/links/link.ts';
import { course } from '../course-page.ts';
import { expect, FIRST_VISIT, REDUCED_MOTION, test } from '../fixtures.ts';
import { advanceUs, openPage } from '../page-api.ts';
import { answerQuestion, questionCaption, questionsButton } from '../sandbox/question-page.ts';
import { PHONE } from '../viewport-sizes.ts';

test.use({ ...FIRST_VISIT, ...REDUCED_MOTION });

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const offer = (page: Page) => button(page, 'See MySQL’s replica');
const readActs = (page: Page) =>
  page.evaluate(() => window.redoscope!.run().interventions.map(({ act }) => act));

async function expectBothReplicas(page: Page): Promise<void> {
  await expect(questionCaption(page)).toHaveText(
    'Aurora’s new replica is ready. MySQL’s is still copying the database.',
  );
  await expect(page.getByRole('group', { name: /^Compare/ })).toBeVisible();
  await expect(offer(page)).toHaveCount(0);
  await expect(page.locator('#main-button')).toBeFocused();
  expect(await readActs(page)).toEqual([ADD_PAIRED_REPLICA]);
}

test('a replica on the first screen leads there, and Back returns', async ({ page }) => {
  await page.goto('/');
  await button(page, 'Add a replica in Availability Zone C').click();
  await page.evaluate(() => window.redoscope!.ready);
  await advanceUs(page, 3_500_000);
  await offer(page).press('Enter');
  await expectBothReplicas(page);
  await page.goBack();
  await expect(button(page, 'All tools')).toBeVisible();
  expect(await readActs(page)).toEqual([ADD_PAIRED_REPLICA]);
});

test('the end of the story leads there, and one Back returns to it', async ({ page }) => {
  await openPage(page, '#q=reader');
  await answerQuestion(page);
  const headline = await questionCaption(page).textContent();
  await offer(page).click();
  await expectBothReplicas(page);
  await page.goBack();
  await expect(questionCaption(page)).toHaveText(headline ?? '');
});

test('Contents leads there from 1 TB on a phone, and Back returns', async ({ page }) => {
  await page.setViewportSize(PHONE);
  await openPage(page, '#q=terabyte');
  await questionsButton(page).click();
  await offer(page).click();
  await expectBothReplicas(page);
  await page.goBack();
  await expect(course(page)).toBeVisible();
  expect(await readActs(page)).toEqual([]);
});

test('Search leads there although zone C is dead, and Undo returns', async ({ page }) => {
  await openPage(page, '#q=home');
  const kill = { op: 'crash-zone', az: 'C' } as const;
  await page.evaluate((act) => window.redoscope!.intervene(act), kill);
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('combobox', { name: 'Commands and places' }).fill('standby');
  await page.getByRole('option', { name: /^See MySQL’s replica/ }).click();
  const notice = page.getByRole('region', { name: 'Notices' });
  await expect(notice).toContainText('Availability Zone C is unavailable. This is a new run');
  // The pointer keeps the notice open.
  await notice.getByRole('button', { name: 'Undo' }).hover();
  await expectBothReplicas(page);
  await notice.getByRole('button', { name: 'Undo' }).click();
  expect(await readActs(page)).toEqual([kill]);
});

test('Search leads there from the open tools, whose button keeps its focus', async ({ page }) => {
  await openPage(page, '#q=home');
  await button(page, 'All tools').press('Enter');
  await expect(button(page, 'Fewer tools')).toBeFocused();
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('combobox', { name: 'Commands and places' }).fill('standby');
  await page.getByRole('option', { name: /^See MySQL’s replica/ }).click();
  await expectBothReplicas(page);
  await button(page, 'Fewer tools').press('Enter');
  await button(page, 'All tools').press('Enter');
  await expect(page.getByRole('group', { name: /^Compare/ })).toBeVisible();
  await expect(button(page, 'Fewer tools')).toBeFocused();
});

test('an embedded run does not offer it', async ({ page }) => {
  const interventions = [{ at: { timeUs: 300_000, n: 0 }, act: ADD_PAIRED_REPLICA }];
  const link = encodeLink({
    run: { ...createHomeRun(), interventions },
    at: { timeUs: 4_000_000, n: 0 },
    play: false,
    title: '',
    ui: {},
  });
  await page.goto(`/${link}&embed=1`);
  await expect(questionCaption(page)).toHaveAttribute('data-caption', /^replica\./);
  await expect(offer(page)).toHaveCount(0);
});

test('an embedded lesson does not offer it at its end', async ({ page }) => {
  await openPage(page, '#q=reader');
  await answerQuestion(page);
  const link = await page.evaluate(() => window.redoscope!.url());
  await page.goto('about:blank');
  await page.goto(`/${new URL(link).hash}&embed=1`);
  await expect(page.locator('#main-button')).toHaveAttribute('data-answered', 'true');
  await expect(offer(page)).toHaveCount(0);
});
