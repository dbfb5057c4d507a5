import type { Page } from '@playwright/test';
import { QUESTIONS } from '../../src/lessons/course/order.ts';
import { course, courseLink, openCourse } from '../course-page.ts';
import {
  expect,
  expectAccessibleInBothThemes,
  FIRST_VISIT,
  REDUCED_MOTION,
  test,
} from '../fixtures.ts';
import { openPanel } from '../workbench-page.ts';

test.use({ ...FIRST_VISIT, ...REDUCED_MOTION });

const button = (page: Page, name: string | RegExp) =>
  page.getByRole('button', { name, exact: true });

test('the course works by keyboard, and Close restores the question and the focus', async ({
  page,
}) => {
  await page.goto('/#q=writer');
  const opener = button(page, /^Contents$/).first();
  await opener.press('Enter');
  await expect(courseLink(page, 'Continue')).toBeFocused();
  await expect(courseLink(page, 'What if it crashes sooner?')).toHaveAttribute(
    'aria-current',
    'step',
  );
  await expect(opener).toBeHidden();
  for (const key of ['Tab', 'Enter', 'ArrowDown']) await page.keyboard.press(key);
  await expect(courseLink(page, 'Where recovery cuts the log')).toBeFocused();
  await expect(courseLink(page, /^Rolling back/)).toHaveAttribute('href', '#ch=s11.open');
  await expectAccessibleInBothThemes(page);
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('dialog').getByRole('combobox').press('Escape');
  await expect(course(page)).toBeVisible();
  const link = () => page.evaluate(() => window.redoscope!.url());
  const before = await link();
  await course(page).getByRole('heading', { level: 2 }).click();
  await page.keyboard.press('ArrowRight');
  expect(await link()).toBe(before);
  await page.keyboard.press('Escape');
  await expect(opener).toBeFocused();
});

test('Close returns to the workbench with its undo history and unsent SQL', async ({ page }) => {
  await page.goto('/#q=course');
  await button(page, 'Close').click();
  await button(page, 'All tools').click();
  await openPanel(page, 'SQL');
  await button(page, 'Kill B2').click();
  await page.getByRole('textbox').fill('SELECT 7');
  await openCourse(page);
  // The covered screen must ignore its shortcuts. Otherwise, this key would close its panel.
  await page.keyboard.press('t');
  await button(page, 'Close').click();
  await expect(page.getByRole('textbox')).toHaveValue('SELECT 7');
  await button(page, 'Undo').click();
  await expect(button(page, 'Kill B2')).toBeVisible();
});

test('progress follows another tab, can be reset, and decides which answers show', async ({
  page,
}) => {
  await page.goto('/#q=course');
  await expect(courseLink(page, 'Start')).toBeVisible();
  const other = await page.context().newPage();
  await other.goto('/glossary.html');
  await other.evaluate(() =>
    localStorage.setItem('redoscope:settings', '{"seen":["copies","page"]}'),
  );
  await other.close();
  const status = course(page).getByRole('status');
  await expect(status).toContainText('You have finished two.');
  await button(page, 'Reset progress').click();
  await expect(course(page).getByRole('img', { name: /^finished/ })).toHaveCount(0);
  await button(page, 'Undo reset').click();
  await expect(courseLink(page, 'Continue')).toHaveAttribute('href', '#q=only-log');
  await courseLink(page, 'The answers').click();
  const answers = page.getByRole('listitem').getByRole('heading');
  // Each of these two questions also counts for the part that it deepens.
  await expect(answers).toHaveCount(4);
  await button(page, 'Show all answers').click();
  await page.reload();
  await expect(answers).toHaveCount(QUESTIONS.length);
});

test('the course links to the form “Wrong claim” only if the site names its repository', async ({
  page,
}) => {
  await page.goto('/#q=course');
  await expect(courseLink(page, 'Glossary')).toBeVisible();
  await expect(courseLink(page, 'Report a wrong claim')).toHaveCount(0);
  await button(page, 'Close').click();
  await page.evaluate((content) => {
    const meta = Object.assign(document.createElement('meta'), { name: 'repository', content });
    document.head.append(meta);
  }, 'https://example.org/owner/redoscope/');
  await button(page, 'Contents').click();
  await expect(courseLink(page, 'Report a wrong claim')).toHaveAttribute(
    'href',
    'https://example.org/owner/redoscope/issues/new?template=wrong-claim.yml',
  );
});

test('the course leads to the reference pages, which lead back to a chapter', async ({ page }) => {
  await page.goto('/#q=course');
  await expect(courseLink(page, 'Guide to the papers')).toHaveAttribute('href', 'papers.html');
  await courseLink(page, 'Guide to the papers').click();
  await expect(page.locator('#misconceptions').getByRole('link', { name: /^Show me/ })).toHaveCount(
    22,
  );
  await page.goBack();
  await courseLink(page, 'Glossary').click();
  await page.getByRole('link', { name: 'Show me: Backlink' }).press('Enter');
  await expect(page.locator('#header')).toContainText('Inside a storage node');
});

test('the course names the misconceptions, and each lesson repeats its claim', async ({ page }) => {
  await page.goto('/#q=course');
  await button(page, /^22 misconceptions/).press('Enter');
  const claims = page.getByRole('region', { name: 'Common misconceptions' }).getByRole('listitem');
  await expect(claims).toHaveCount(22);
  await expect(claims.first()).toBeInViewport();
  await expectAccessibleInBothThemes(page);
  await courseLink(page, '“Replicas have no lag”').press('Enter');
  const claim = page.getByText('False: “Aurora read replicas have no replica lag.”');
  await button(page, 'Write another row').click();
  await expect(page.locator('#headline')).toContainText('after a lag of');
  await expect(claim).toBeVisible();
  await button(page, 'Next step').click();
  await expect(claim).toBeHidden();
});
